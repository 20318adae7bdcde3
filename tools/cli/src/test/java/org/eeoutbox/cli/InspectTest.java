package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands inspect and reprocess. Order 42 has one published event, which shipping has processed and billing has parked. */
@Tag("smoke")
class InspectTest {

    private static final UUID EVENT = new UUID(1, 1);
    private static final UUID COPY = new UUID(3, 3);
    private static final String TRACE =
            "java.lang.IllegalStateException: no\n\tat a\n\tat b\n\tat c\n\tat d\n\tat org.jboss.Last";

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
    private Sql sql;

    @BeforeEach
    void parkAnEvent() throws SQLException {
        sql = Sql.verbatim(DriverManager.getConnection(url, "sa", "secret"));
        run("schema", "migrate");
        for (String channel : List.of("orders", "orders@billing")) {
            sql.update("INSERT INTO outbox_channel (channel, shards) VALUES (?, 1)", channel);
            sql.update("INSERT INTO outbox_shard (channel, shard) VALUES (?, 0)", channel);
        }
        publish(EVENT, "order");
        insert(
                "quarantine",
                "orders@billing",
                COPY,
                "order",
                "quarantined_at, attempts, error_kind, error",
                "NOW(), 2, 'Broken', 'Billing.bill: no'");
        sql.update("UPDATE outbox_quarantine SET headers = ?, stack_trace = ?", "{\"ce.id\":\"" + EVENT + "\"}", TRACE);
        sql.update(
                "INSERT INTO outbox_blocked (channel, aggregatetype, aggregateid, shard, event_id, sequence,"
                        + " previous_sequence, held, since) VALUES ('orders@billing', 'order', '42', 0, ?, 1, 0, TRUE, NOW())",
                COPY);
        sql.update("INSERT INTO outbox_inbox (consumer, event_id) VALUES ('shipping', ?)", EVENT.toString());
        sql.update(
                "INSERT INTO outbox_consumer (channel, consumer, idempotent, seen_at) VALUES ('orders', 'shipping', TRUE, NOW())");
    }

    @AfterEach
    void disconnect() throws SQLException {
        sql.connection().close();
    }

    @Test
    void everyWayToNameItShowsEachConsumersState() {
        for (String id :
                List.of("42", "order 42", EVENT.toString(), EVENT.toString().replace("-", ""), COPY.toString())) {
            Answer answer = run(("inspect " + id).split(" "));
            assertThat(answer.exitCode()).as("%s", answer).isZero();
            assertThat(answer.out())
                    .startsWith("order 42")
                    .contains("billing: quarantined", "shipping: processed", "attempts   2", "Billing.bill: no")
                    .doesNotContain(COPY.toString());
            assertThat(run(("inspect --details " + id).split(" ")).out()).contains(COPY + " on orders@billing");
        }
    }

    @Test
    void aStackTraceIsShortenedUnlessItIsAskedFor() {
        assertThat(run("inspect", "42").out()).contains("at d").doesNotContain("jboss");
        assertThat(run("inspect", "42", "--details").out()).contains("at org.jboss.Last");
        assertThat(run("show", "--details", COPY.toString()).out()).contains("at org.jboss.Last");
        assertThat(consumers().get(0).getString("stackTrace")).isEqualTo(TRACE);
    }

    @Test
    void showDoesNotStopAtPublished() {
        assertThat(run("show", EVENT.toString()).out())
                .contains("state      published", "billing: quarantined")
                .contains("; quarantined for billing");

        run("discard", COPY.toString(), "--as", "ann", "--reason", "OPS-18", "--yes");

        assertThat(run("show", EVENT.toString()).out()).contains("billing: discarded", "by ann: OPS-18");
        assertThat(run("show", EVENT.toString(), "--output", "json")
                        .json()
                        .getValue("/view/consumers/0/state")
                        .toString())
                .isEqualTo("\"discarded\"");
    }

    @Test
    void severalMatchesAreListedAndNoneIsExplained() throws SQLException {
        publish(new UUID(1, 2), "customer");

        assertThat(run("inspect", "42").out()).contains("Several", "customer 42", "order 42");
        JsonObject several = run("inspect", "42", "--output", "json").json();
        assertThat(several.getJsonArray("matches")).hasSize(2);
        assertThat(several.isNull("aggregate")).isTrue();
        assertThat(run("inspect", "customer", "42").out()).startsWith("customer 42: 1 event");

        for (String id : List.of("43", "", "%", "x".repeat(5_000))) {
            Answer none = run("inspect", id);
            assertThat(none.exitCode()).isEqualTo(1);
            assertThat(none.err()).contains("nothing in this database has the ID");
        }
        assertThat(run("inspect", "42", "--limit", "0").exitCode()).isEqualTo(2);
        assertThat(run("show", "42").err()).contains("outboxctl inspect");
    }

    @Test
    void aTenantsAggregateIsFoundByEitherSpelling() throws SQLException {
        sql.update("DELETE FROM outbox_quarantine");
        sql.update(
                "UPDATE outbox_published SET aggregateid = 'acme/42', headers = ?",
                "{\"outbox_extensions\":\"outboxtenant\",\"outboxtenant\":\"acme\"}");

        assertThat(run("inspect", "42", "--tenant", "acme").out()).startsWith("order 42 of the tenant acme");
        assertThat(run("inspect", "acme/42").out()).startsWith("order 42 of the tenant acme");
        assertThat(run("inspect", "42").err()).contains("needs --tenant");
        assertThat(run("inspect", "42", "--tenant", "other").exitCode()).isEqualTo(1);
    }

    @Test
    void storedTextCannotControlTheTerminalOrForgeALine() throws SQLException {
        String hostile = "\u001b[2J\u009b1m\r\n  billing: processed";
        sql.update("UPDATE outbox_quarantine SET error = ?1, stack_trace = ?1", hostile);
        sql.update("UPDATE outbox_published SET type = ?", hostile);
        sql.update(
                "INSERT INTO outbox_audit (id, at, actor, action, reason, channel, aggregatetype, aggregateid, event_id, detail)"
                        + " VALUES (?2, NOW(), ?1, 'repair', ?1, 'orders@billing', 'order', '42', ?2, ?1)",
                hostile,
                COPY);

        for (String command : List.of("inspect 42", "inspect 42 --output json", "show " + EVENT, "show " + COPY)) {
            assertThat(run(command.split(" ")).out())
                    .as(command)
                    .containsIgnoringCase("\\u001B[2J")
                    .doesNotContain("\u001b", "\u009b", "\r", "\n  billing: processed");
        }
        assertThat(consumers().get(0).getString("stackTrace")).isEqualTo(hostile);
    }

    @Test
    void reprocessNeedsAConfirmationAndSaysWhy() throws SQLException {
        String command = "reprocess " + EVENT + " --consumer shipping --reason OPS-19";

        Answer unconfirmed = run(command.split(" "));
        assertThat(unconfirmed.exitCode()).isEqualTo(1);
        assertThat(unconfirmed.err()).contains("effect will happen again");
        assertThat(run((command + " --dry-run").split(" ")).out())
                .startsWith("Would be: ")
                .contains("again");
        assertThat(run((command.replace("shipping", "nobody") + " --yes").split(" "))
                        .exitCode())
                .isEqualTo(1);
        assertThat(sql.strings("SELECT channel FROM outbox_waiting")).isEmpty();

        assertThat(run((command + " --yes").split(" ")).exitCode()).isZero();
        assertThat(sql.strings("SELECT channel FROM outbox_waiting")).containsExactly("orders@shipping");
        assertThat(run("inspect", "42").out()).contains("shipping, reprocessing: ", "OPS-19");
    }

    @Test
    void aDryRunNamesNoRequest() throws SQLException {
        String command = "reprocess " + EVENT + " --consumer shipping --reason OPS-19";

        assertThat(run((command + " --dry-run").split(" ")).out().replace(EVENT.toString(), "ID"))
                .contains("will process event ID again")
                .doesNotContainPattern("\\p{XDigit}{8}-");

        String answer = run((command + " --yes").split(" ")).out();
        assertThat(answer)
                .contains("The request is event "
                        + sql.strings("SELECT id FROM outbox_waiting").get(0));
    }

    @Test
    void aListThatIsCutHasTheWholeTotal() throws SQLException {
        for (int sequence = 2; sequence <= 9; sequence++) {
            UUID id = new UUID(1, sequence);
            publish(id, "order");
            sql.update("UPDATE outbox_published SET sequence = ? WHERE id = ?", sequence, id);
        }

        assertThat(run("inspect", "42", "--limit", "3").out())
                .startsWith("order 42: 9 events in this database")
                .contains("Next page: --after ");
        assertThat(run("inspect", "42", "--limit", "9").out())
                .startsWith("order 42: 9 events in this database")
                .doesNotContain("Next page");
    }

    @Test
    void discardNamesTheConsumerThatLosesTheEvent() {
        assertThat(run("discard", COPY.toString(), "--reason", "OPS-18", "--yes")
                        .out())
                .contains("will not be sent to the consumer 'billing'.", "Event " + EVENT)
                .contains("Other consumers are not affected.");
    }

    @Test
    void discardNamesTheConsumersThatHaveProcessedTheEvent() throws SQLException {
        UUID failed = new UUID(1, 2);
        insert(
                "quarantine",
                "orders",
                failed,
                "cart",
                "quarantined_at, attempts, error_kind, error",
                "NOW(), 2, 'x', 'no'");
        sql.update("INSERT INTO outbox_inbox (consumer, event_id) VALUES ('mailer', ?)", failed.toString());

        assertThat(run("discard", failed.toString(), "--reason", "OPS-18", "--yes")
                        .out())
                .contains("(placed of cart 42) is deleted and will not be sent.")
                .contains("It has already been processed by 'mailer', and that is not undone.")
                .contains("It is deleted for all consumers of the channel: 'shipping'.")
                .containsOnlyOnce("shipping");
        assertThat(sql.strings("SELECT id FROM outbox_quarantine")).containsExactly(COPY.toString());
    }

    @Test
    void discardTellsARequestFromAParkedCopy() throws SQLException {
        run("reprocess", EVENT.toString(), "--consumer", "shipping", "--reason", "OPS-19", "--yes");
        String request = sql.strings("SELECT id FROM outbox_waiting").get(0);

        assertThat(run("discard", request, "--reason", "OPS-19", "--yes").out())
                .contains("to the consumer 'shipping'. It was a request to reprocess the event.", "Event " + EVENT);
    }

    private List<JsonObject> consumers() {
        return run("inspect", "42", "--output", "json")
                .json()
                .getValue("/aggregate/events/0/consumers")
                .asJsonArray()
                .getValuesAs(JsonObject.class);
    }

    private void publish(UUID id, String aggregateType) throws SQLException {
        insert("published", "orders", id, aggregateType, "published_at", "NOW()");
    }

    private void insert(String table, String channel, UUID id, String aggregateType, String columns, String values)
            throws SQLException {
        sql.update("""
                INSERT INTO outbox_%s (channel, id, aggregatetype, aggregateid, type, shard, position, sequence,
                    schema_version, content_type, occurred_at, %s)
                VALUES (?, ?, ?, '42', 'placed', 0, NEXT VALUE FOR outbox_position, 1, 1, 'text/plain', NOW(), %s)
                """.formatted(table, columns, values), channel, id, aggregateType);
    }

    private Answer run(String... arguments) {
        return InProcess.run(Map.of("OUTBOX_URL", url, "OUTBOX_USER", "sa", "OUTBOX_PASSWORD", "secret"), arguments);
    }
}
