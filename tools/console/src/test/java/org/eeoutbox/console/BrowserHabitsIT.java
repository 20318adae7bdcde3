package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An operator double-clicks, goes back, or uses a phone. */
class BrowserHabitsIT extends EmbeddedConsole {

    @AutoClose
    private final Browser browser = new Browser();

    @BeforeEach
    void logIn() {
        browser.logIn(BASE, "operator", Client.PASSWORD);
    }

    private void previewAReplay() {
        browser.open(BASE.resolve("replay?all=true"));
        browser.type("reason", "OPS-1");
        browser.activate("Preview");
    }

    @Test
    void aDoubleClickReplaysOnce() {
        for (int millis = 0; millis < 100; millis += 10) {
            TABLES.reset();
            previewAReplay();

            browser.doubleClick("main form button.primary", Duration.ofMillis(millis));

            assertThat(browser.text("main")).containsAnyOf("Finished: 1 of 1", "has already run");
            assertThat(TABLES.audited()).containsExactly("replay");
        }
    }

    @Test
    void backLeadsToTheResult() {
        previewAReplay();
        browser.activate(browser.text("main form button.primary"));
        browser.activate("Back to the overview");

        browser.back();

        assertThat(browser.text("body")).contains("Finished: 1 of 1");
        assertThat(TABLES.audited()).containsExactly("replay");
    }

    @Test
    void aDoubleClickDoesNotSayThatNothingWasDiscarded() {
        for (int millis = 0; millis < 100; millis += 20) {
            TABLES.reset();
            browser.open(BASE.resolve("discard-all?all=true"));
            browser.type("reason", "OPS-1");
            browser.activate("Preview");

            browser.doubleClick("main form button.danger", Duration.ofMillis(millis));

            assertThat(browser.text("main")).containsAnyOf("Finished: 1 of 1", "has already run");
            assertThat(TABLES.audited()).containsExactly("discard");
        }
    }

    @Test
    void backLeadsToTheSameForm() {
        browser.open(BASE.resolve("pause?channel=orders"));
        browser.type("reason", "OPS-1");
        browser.activate("Pause");

        browser.back();
        browser.activate("Pause");

        assertThat(browser.text("main")).contains("has already run");
        assertThat(TABLES.audited()).containsExactly("pause");
    }

    @Test
    void theCountsOfParkedEventsFitAPhone() {
        TABLES.park("orders@billing", "1");
        browser.resize(390, 780);
        browser.open(BASE.resolve("consumers"));

        assertThat(browser.strings("""
                        [...document.querySelectorAll('[aria-label="Parked events"] a')]
                          .filter(link => link.getBoundingClientRect().right <= innerWidth).map(link => link.innerText)
                        """)).containsExactly("1 quarantined", "1 waiting", "0 pending");
    }
}
