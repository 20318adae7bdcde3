package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.connector.IncomingStatus.State;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An operator handles an incident on a screen that is 390 pixels wide. */
class PhoneLayoutIT extends EmbeddedConsole {

    private static final String LONG_NAME = "com.example.warehouse.StockReservationConsumer";

    @AutoClose
    private final Browser browser = new Browser();

    @BeforeEach
    void openTheOverview() {
        TABLES.quarantineUnordered(1);
        TABLES.park("orders@billing", "1");
        for (String consumer : List.of("billing", LONG_NAME)) {
            TABLES.processed("orders", consumer, Tables.PUBLISHED);
            TABLES.subscribe("orders", consumer, true);
        }
        TABLES.sql("UPDATE outbox_quarantine SET error = ?", LONG_NAME + "$OutOfStockException: no such article");
        receive(new IncomingStatus(
                "payments",
                State.NOT_RECEIVING,
                Optional.of(Instant.now()),
                "Cannot connect",
                false,
                false,
                Map.of(),
                0,
                0));
        browser.logIn(BASE, "operator", Client.PASSWORD);
        browser.toggle("refresh");
    }

    @Test
    void theOverviewShowsItsCountsAndPausesAChannel() throws IOException {
        check("overview");
        assertThat(labelledCells(".channel"))
                .contains("Pending: 0", "Waiting: 1", "Quarantined: 2", "Blocked aggregates: 1");

        browser.activateLabelled("Pause orders");
        browser.type("reason", "OPS-1");
        check("pause");
        browser.activate(browser.text("button.primary"));

        assertThat(TABLES.sql("SELECT channel FROM outbox_channel WHERE paused_since IS NOT NULL"))
                .containsExactly("orders");
    }

    @Test
    void aQuarantinedEventIsFoundAndRepublished() throws IOException {
        browser.activate("Review quarantine");
        check("quarantine");
        browser.activate("Show events");
        browser.select(browser.strings("[document.querySelector('[name=ids]').ariaLabel]")
                .get(0));
        check("events");
        assertThat(labelledCells("tbody tr")).contains("Channel: orders", "Consumer: billing", "State: quarantined");

        browser.open(BASE.resolve("event?id=" + Tables.POISON));
        check("event");
        browser.activate("Retry");
        browser.type("reason", "OPS-2");
        check("republish");
        browser.activate(browser.text("button.primary"));

        assertThat(TABLES.sql("SELECT id FROM outbox_quarantine")).hasSize(1).doesNotContain(Tables.POISON.toString());
    }

    /** Ends at the phone's width. */
    private void check(String page) throws IOException {
        browser.check("layout-" + page);
        browser.checkOnAPhone("layout-" + page);
    }

    /** Each cell of the first such row, with the label that the style sheet shows in place of the column's heading. */
    private List<String> labelledCells(String row) {
        return browser.strings("""
                [...document.querySelector(arguments[0]).cells]
                  .map(cell => getComputedStyle(cell, '::before').content.replaceAll('"', '') + ': ' + cell.innerText)
                """, row);
    }
}
