package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.eeoutbox.console.Client.Reply;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pages name events by their own IDs and failures by their consumers. Order 42 has 2,000 events, and shipping fails on the 701st. */
@Tag("smoke")
class ByConsumerPagesTest extends EmbeddedConsole {

    private static final String POISON = "00000000-0000-0001-0000-000000000701";
    private static final String COPY = "00000000-0000-0002-0000-000000000701";
    private static final String ORDER = "aggregateType=order&aggregateId=42";

    @BeforeEach
    void publishAndPark() {
        ConsoleRoute.names("waiting quarantine published blocked audit inbox")
                .forEach(table -> TABLES.sql("DELETE FROM outbox_" + table));
        for (String channel : List.of("orders", "orders@shipping")) {
            TABLES.sql("INSERT INTO outbox_channel (channel, shards) VALUES (?, 1)", channel);
            TABLES.sql("INSERT INTO outbox_shard (channel, shard) VALUES (?, 0)", channel);
        }
        String columns = "(channel, id, sequence, position, headers, aggregatetype, aggregateid, type, shard,"
                + " schema_version, content_type, occurred_at, ";
        String id = "CONCAT('00000000-0000-0001-0000-', LPAD(X, 12, '0'))";
        String common = "'order', '42', 'placed', 0, 1, 'text/plain', NOW(), ";
        TABLES.sql("INSERT INTO outbox_published " + columns + "published_at) SELECT 'orders', " + id + ", X, X, NULL, "
                + common + "NOW() FROM SYSTEM_RANGE(1, 2000)");
        TABLES.sql("INSERT INTO outbox_inbox (consumer, event_id) SELECT 'shipping', " + id
                + " FROM SYSTEM_RANGE(1, 700)");
        String copies =
                " SELECT 'orders@shipping', CONCAT('00000000-0000-0002-0000-', LPAD(X, 12, '0')), X - 700, X + 2000,"
                        + " CONCAT('{\"ce.id\":\"', " + id
                        + ", '\",\"ce.sequence\":\"', X, '\",\"ce.subject\":\"42\"}'), " + common;
        TABLES.sql("INSERT INTO outbox_quarantine " + columns + "quarantined_at, attempts, error_kind, error)" + copies
                + "NOW(), 2, 'Broken', 'No address' FROM SYSTEM_RANGE(701, 701)");
        TABLES.sql("INSERT INTO outbox_waiting " + columns + "reason)" + copies
                + "'blocked' FROM SYSTEM_RANGE(702, 2000)");
        TABLES.sql(
                "INSERT INTO outbox_blocked (channel, aggregatetype, aggregateid, shard, event_id, sequence,"
                        + " previous_sequence, held, since) VALUES ('orders@shipping', 'order', '42', 0, ?, 1, 0, TRUE, NOW())",
                COPY);
    }

    private static Reply follow(Reply page, String text) {
        return OPERATOR.get(
                page.html().expectFirst("main a:contains(" + text + ")").absUrl("href"));
    }

    private static List<String> headings(Reply page) {
        return page.html().select("[data-event] h2 > a").eachText();
    }

    @Test
    void anAggregateHasTrueTotalsItsBlockerFirstAndPages() {
        Reply first = OPERATOR.get("aggregate?" + ORDER);
        Reply second = follow(first, "Next page");

        for (Reply page : List.of(first, second)) {
            assertThat(page.html().select(".summary").text())
                    .isEqualTo("shipping 700 processed 1 quarantined 1299 waiting");
            assertThat(page.text()).contains("2,000 events");
        }
        assertThat(headings(first)).hasSize(51).startsWith("#701 placed", "#2000 placed");
        assertThat(headings(second)).hasSize(50).startsWith("#1950 placed");
    }

    @Test
    void aChannelsListHasTheEventsThatItsConsumersHaveFailedOn() {
        for (Reply page : List.of(
                OPERATOR.get("events?state=quarantined&channel=orders"),
                OPERATOR.get("events?consumer=shipping"),
                follow(OPERATOR.get("quarantine"), "Show events"))) {
            assertThat(page.html().select("tbody tr").text())
                    .contains("placed order 42 701 orders shipping quarantined")
                    .doesNotContain("@");
        }
        assertThat(OPERATOR.get("quarantine").text()).contains("placed on orders, for the consumer shipping");
        assertThat(OPERATOR.get("events?consumer=billing").text()).contains("No quarantined events match");
    }

    @Test
    void aListsBulkActionChangesWhatItShowsAndAReleasedRequestNoMore() {
        assertThat(VIEWER.get("api/events?channel=orders").json().getJsonArray("items"))
                .isEmpty();
        OPERATOR.api("discard-all", Map.of("channel", "orders", "reason", "r"));
        assertThat(OPERATOR.api("discard-all", Map.of("includeParked", "true", "reason", "r"))
                        .status())
                .isEqualTo(400);
        assertThat(TABLES.sql("SELECT id FROM outbox_quarantine")).containsExactly(COPY);

        Reply form = follow(OPERATOR.get("events?channel=orders"), "Retry all");
        OPERATOR.submit(OPERATOR.submit(form, REASON), Map.of());
        assertThat(TABLES.sql("SELECT id FROM outbox_quarantine")).isEmpty();
    }

    @Test
    void anEventsPageAndItsFormsNameTheEventItself() {
        for (String query : List.of("id=" + COPY, "id=" + POISON + "&consumer=shipping")) {
            Reply page = OPERATOR.get("event?" + query);
            assertThat(page.text())
                    .contains("shipping quarantined", "This event blocks its aggregate for this consumer")
                    .contains("ID " + POISON, "Channel orders", "Sequence 701");
            assertThat(follow(page, "Discard").text())
                    .contains("#701 placed", POISON, "Consumer shipping")
                    .doesNotContain(COPY);
        }
    }

    @Test
    void aScriptActsWithTheEventsOwnIdAndAConsumer() {
        assertThat(OPERATOR.api("discard", Map.of("id", POISON, "consumer", "billing", "reason", "r"))
                        .status())
                .isEqualTo(400);
        Parameters aggregate = new Parameters(Map.of(
                "channel",
                "orders",
                "aggregateType",
                "order",
                "aggregateId",
                "42",
                "consumer",
                "shipping",
                "reason",
                "r"));

        OPERATOR.api("release", aggregate.values());
        assertThat(TABLES.sql("SELECT id FROM outbox_quarantine")).isEmpty();
        OPERATOR.api("skip", aggregate.with("id", POISON).values());
        assertThat(TABLES.sql("SELECT id FROM outbox_quarantine")).containsExactly(COPY);
        OPERATOR.api("discard", Map.of("id", POISON, "consumer", "shipping", "reason", "r"));
        assertThat(TABLES.sql("SELECT id FROM outbox_quarantine")).isEmpty();
    }
}
