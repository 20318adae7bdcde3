package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An aggregate's id has 255 characters without a space. The screenshots are saved in target/screenshots. */
class LongTextsLayoutIT extends EmbeddedConsole {

    private static final String LONG_ID = "0123456789abcdef".repeat(16).substring(1);

    @AutoClose
    private final Browser browser = new Browser();

    @BeforeEach
    void logIn() {
        TABLES.quarantineUnordered(2);
        TABLES.sql("UPDATE outbox_quarantine SET aggregatetype = 'order', aggregateid = '42', type = 'order.placed',"
                + " error_kind = 'java.lang.IllegalStateException'");
        TABLES.sql("UPDATE outbox_quarantine SET aggregateid = ? WHERE id = ?", LONG_ID, Tables.POISON);
        TABLES.sql(
                "UPDATE outbox_audit SET actor = 'operator', action = 'discard', reason = 'OPS-1', detail = 'Was quarantined.',"
                        + " aggregatetype = 'order', aggregateid = ?",
                LONG_ID);
        TABLES.park("orders@billing", "1");
        TABLES.sql("UPDATE outbox_audit SET channel = 'orders@billing'");
        browser.logIn(BASE, "operator", Client.PASSWORD);
    }

    @Test
    void everyColumnOfTheEventsStaysInView() throws IOException {
        browser.open(BASE.resolve("events?state=quarantined"));

        assertEveryColumnIsInView("long-id-events");
        browser.checkOnAPhone("long-id-events");
    }

    @Test
    void theAuditLogShowsEachEntryWholeOnAPhone() throws IOException {
        browser.open(BASE.resolve("audit"));

        assertEveryColumnIsInView("long-id-audit");
        browser.checkOnAPhone("long-id-audit");
        assertThat(browser.strings("[...document.querySelectorAll('td[data-label]')].map(cell => cell.dataset.label)"))
                .containsExactly("Time", "Actor", "Action");
    }

    @Test
    void theScheduledEventsFitToo() throws IOException {
        TABLES.schedule("2099-01-01 00:00:00");
        TABLES.sql("UPDATE outbox_waiting SET aggregateid = ? WHERE reason = 'scheduled'", LONG_ID);
        browser.open(BASE.resolve("scheduled"));

        assertThat(browser.text("tbody")).contains(LONG_ID);
        assertEveryColumnIsInView("long-id-scheduled");
        browser.checkOnAPhone("long-id-scheduled");
    }

    private void assertEveryColumnIsInView(String name) throws IOException {
        browser.resize(1280, 720);
        browser.save(name + "-laptop");
        assertThat(
                        browser.holds(
                                "[...document.querySelectorAll('.scroll')].every(list => list.scrollWidth <= list.clientWidth)"))
                .as("%s needs no sideways scrolling", name)
                .isTrue();
    }
}
