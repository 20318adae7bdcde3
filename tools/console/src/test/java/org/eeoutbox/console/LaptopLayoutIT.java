package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** An operator with a long login name reads an incident at 1,280 pixels. The screenshots are saved in target/screenshots. */
@NullMarked
class LaptopLayoutIT extends EmbeddedConsole {

    @AutoClose
    private final Browser browser = new Browser();

    @Test
    void theHeaderKeepsOneRowAndTheEventFitsTheScreen() throws IOException {
        EventPageTest.quarantineAnOrder();
        TABLES.subscribe("orders", "billing", true);
        TABLES.subscribe("orders", "shipping", true);
        browser.resize(1280, 720);
        browser.logIn(BASE, LONG_LOGIN, Client.PASSWORD);
        check("overview");

        browser.open(BASE.resolve("event?id=" + Tables.PUBLISHED));
        check("event");
        assertThat(browser.holds("document.querySelector('#more').getBoundingClientRect().bottom <= innerHeight"))
                .isTrue();

        browser.expand("More");
        browser.expand("Details");
        browser.check("laptop-event-expanded");
    }

    private void check(String page) throws IOException {
        browser.save("laptop-" + page);
        assertThat(
                        browser.holds(
                                "document.querySelector('header').offsetHeight < 2 * document.querySelector('nav').offsetHeight"))
                .as("the header of the %s has one row", page)
                .isTrue();
    }
}
