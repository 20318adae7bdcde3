package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.eeoutbox.internal.payload.ValueMismatchException;
import org.eeoutbox.jpa.jdbc.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Operators name events by their own IDs and failures by their consumers. Order 42 has 2,000 events, and shipping fails on the 701st. */
@Tag("smoke")
class ByConsumerTest {

    private static final String POISON = "00000000-0000-0001-0000-000000000701";
    private static final String COPY = "00000000-0000-0002-0000-000000000701";
    private static final String COLUMNS = "(channel, id, sequence, position, headers, aggregatetype, aggregateid, type,"
            + " shard, schema_version, content_type, occurred_at, ";
    private static final String ID = "CONCAT('00000000-0000-0001-0000-', LPAD(X, 12, '0'))";
    private static final String COMMON = "'order', '42', 'placed', 0, 1, 'text/plain', NOW(), ";

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
    private Sql sql;

    @BeforeEach
    void publishAndPark() throws SQLException {
        sql = Sql.verbatim(DriverManager.getConnection(url, "sa", "secret"));
        run("schema migrate");
        for (String channel : List.of("orders", "orders@shipping", "orders@billing")) {
            sql.update("INSERT INTO outbox_channel (channel, shards) VALUES (?, 1)", channel);
            sql.update("INSERT INTO outbox_shard (channel, shard) VALUES (?, 0)", channel);
        }
        sql.update("INSERT INTO outbox_published " + COLUMNS + "published_at) SELECT 'orders', " + ID + ", X, X, NULL, "
                + COMMON + "NOW() FROM SYSTEM_RANGE(1, 2000)");
        String keys = "INSERT INTO outbox_inbox (consumer, event_id) SELECT ?, " + ID + " FROM SYSTEM_RANGE(1, ?)";
        sql.update(keys, "billing", 2000);
        sql.update(keys, "shipping", 700);
        String copies =
                " SELECT 'orders@shipping', CONCAT('00000000-0000-0002-0000-', LPAD(X, 12, '0')), X - 700, X + 2000,"
                        + " CONCAT('{\"ce.id\":\"', " + ID
                        + ", '\",\"ce.sequence\":\"', X, '\",\"ce.subject\":\"42\"}'), " + COMMON;
        sql.update("INSERT INTO outbox_quarantine " + COLUMNS + "quarantined_at, attempts, error_kind, error)" + copies
                + "NOW(), 2, 'Broken', 'No address' FROM SYSTEM_RANGE(701, 701)");
        sql.update("INSERT INTO outbox_waiting " + COLUMNS + "reason)" + copies
                + "'blocked' FROM SYSTEM_RANGE(702, 2000)");
        sql.update(
                "INSERT INTO outbox_blocked (channel, aggregatetype, aggregateid, shard, event_id, sequence,"
                        + " previous_sequence, held, since) VALUES ('orders@shipping', 'order', '42', 0, ?, 1, 0, TRUE, NOW())",
                COPY);
    }

    @AfterEach
    void disconnect() throws SQLException {
        sql.connection().close();
    }

    @Test
    void inspectBeginsWithTrueTotalsAndTheBlocker() {
        String text = run("inspect 42 --limit 3").out();

        assertThat(text.lines().limit(3))
                .containsExactly(
                        "order 42: 2000 events in this database",
                        "  billing: 2000 processed",
                        "  shipping: 700 processed, 1 quarantined, 1299 waiting");
        assertThat(sequences(text)).containsExactly(701, 2000, 1999, 1998);
        assertThat(text).contains("blocked by " + POISON, "Next page: --after ");
    }

    @Test
    void plainFindNamesTheMatchingEventsThatKeepFailing() throws SQLException {
        String fail = "UPDATE outbox_waiting SET reason = ?, attempts = ?, available_at = NOW(), error_kind = 'Broken',"
                + " error = 'No address' WHERE sequence <= ?";
        sql.update(fail, "retry", 4, 2);
        assertThat(run("find").err()).isEmpty();

        sql.update(fail, "retry", 5, 2);
        assertThat(run("find --channel orders").err().lines())
                .containsExactly(
                        "outboxctl: an event keeps failing in the consumer 'shipping', and is still retried after"
                                + " 5 attempts. See 'outboxctl show 00000000-0000-0001-0000-000000000702'.");
        for (String other : List.of("--consumer billing", "--output json", "--state pending")) {
            assertThat(run("find " + other).err()).as(other).isEmpty();
        }

        sql.update(fail, "running", 5, 20);
        assertThat(run("find").err()).hasLineCount(6).contains("--state waiting");
    }

    @ParameterizedTest
    @CsvSource({"Broken, 1", "Broken, 4", "circuit-open, 0", "first-call-failed, 0"})
    void withoutQuarantinedEventsPlainFindNamesEachFailure(String kind, int attempts) throws SQLException {
        sql.update("DELETE FROM outbox_quarantine");
        String fail = "UPDATE outbox_waiting SET reason = 'retry', attempts = ?, available_at = NOW(), error_kind = ?,"
                + " error = 'No address' WHERE sequence BETWEEN ? AND ?";
        sql.update(fail, 0, "retry-after", 2, 3);
        assertThat(run("find").err()).isEmpty();

        sql.update(fail, attempts, kind, 4, 8);
        assertThat(run("find").err())
                .hasLineCount(5)
                .startsWith("outboxctl: an event has failed in the consumer 'shipping', and waits for a retry."
                        + " See 'outboxctl show 00000000-0000-0001-0000-000000000704'.");
        assertThat(run("find --consumer billing").err()).isEmpty();

        sql.update(fail, 5, "Broken", 20, 20);
        assertThat(run("find").err())
                .hasLineCount(6)
                .containsSubsequence("keeps failing", "000000000720", "has failed", "--state waiting");
    }

    @Test
    void aListedErrorNamesThePropertyThatDoesNotFit() throws SQLException {
        Exception mismatch = new ValueMismatchException(ByConsumerTest.class, "shippingAddress.zipCode", int.class);
        sql.update(
                "UPDATE outbox_quarantine SET error_kind = ?, error = ?",
                mismatch.getClass().getSimpleName(),
                "com.example.shop.shipping.ShippingLabels.onOrderPlaced: " + mismatch);

        assertThat(run("find").out())
                .contains("its 'shippingAddress.zipCode' holds a value that does not fit the type int");
    }

    @Test
    void pagesReachEveryEvent() {
        String first = run("inspect 42 --limit 1000").out();
        String cursor = first.substring(first.lastIndexOf("--after")).strip();
        String second = run("inspect 42 --limit 1000 " + cursor).out();

        assertThat(sequences(first)).startsWith(701, 2000).endsWith(1001).hasSize(1001);
        assertThat(sequences(second)).startsWith(701, 1000).endsWith(1).hasSize(1000);
        assertThat(second).contains("1299 waiting").doesNotContain("Next page");
        JsonObject json =
                run("inspect 42 --limit 1 --output json " + cursor).json().getJsonObject("aggregate");
        assertThat(json.getValue("/summary/1/states/waiting")).hasToString("1299");
        assertThat(json.getValue("/events/0/sequence")).hasToString("1000");
        assertThat(json.getString("next")).isNotEmpty();
        assertThat(run("inspect 42 --after nonsense").err()).contains("is not a cursor");
    }

    @Test
    void aChannelsListHasTheEventsThatItsConsumersHaveFailedOn() {
        for (String filter : List.of("", " --channel orders", " --consumer shipping", " --channel orders@shipping")) {
            assertThat(run("find" + filter).out())
                    .as(filter)
                    .containsPattern(POISON + " +orders +shipping +order 42 +701 +placed")
                    .doesNotContain(COPY, "@");
        }
        for (String filter : List.of("--consumer billing", "--channel payments --consumer shipping", "--consumer %")) {
            assertThat(run("find " + filter).out()).as(filter).startsWith("No quarantined events");
        }
        assertThat(run("find --channel order").out()).startsWith("No quarantined events");
    }

    @Test
    void releasedCommandsKeepTheirRows() throws SQLException {
        Answer json = run("find --channel orders --output json");
        assertThat(json.json().getJsonArray("events")).isEmpty();
        assertThat(json.err()).contains("--consumer", "shipping");
        assertThat(run("discard --channel orders --reason r --yes").out()).contains("0 of 0");
        assertThat(run("discard " + POISON.replace("701", "702") + " --reason r --yes")
                        .out())
                .contains("Nothing done", "name the consumer");
        assertThat(quarantined()).containsExactly(COPY);

        JsonObject row = run("find --channel orders --include-parked --output json")
                .json()
                .getJsonArray("events")
                .getJsonObject(0);
        assertThat(List.of(row.getString("id"), row.getString("channel"), row.getInt("sequence")))
                .containsExactly(COPY, "orders@shipping", 1);
        assertThat(List.of(row.getString("eventId"), row.getString("consumer"), row.getInt("eventSequence")))
                .containsExactly(POISON, "shipping", 701);
    }

    @Test
    void aBulkChangeSelectsByConsumer() throws SQLException {
        assertThat(run("discard --consumer billing --reason r --yes").out()).contains("0 of 0");
        assertThat(run("discard --include-parked --reason r --yes").exitCode()).isEqualTo(2);
        assertThat(quarantined()).containsExactly(COPY);

        change("republish --channel orders --consumer shipping");
        assertThat(quarantined()).isEmpty();
    }

    @Test
    void showNamesTheEventItselfAndTheConsumer() {
        for (String id : List.of(COPY, POISON + " --consumer shipping")) {
            assertThat(run("show --details " + id).out())
                    .startsWith("event      placed of order 42")
                    .contains("id         " + POISON)
                    .contains("consumer   shipping", "sequence   701", "type       placed", "No address")
                    .contains("copy       " + COPY + " on orders@shipping")
                    .doesNotContain("sequence   1\n");
        }
    }

    @Test
    void everyChangeTakesTheEventsOwnIdWithAConsumer() throws SQLException {
        String named = "Event " + POISON + " (placed of order 42) for the consumer 'shipping' ";

        assertThat(change("repair " + POISON + " --consumer shipping --set-header fixed=yes"))
                .startsWith(named);
        assertThat(sql.strings("SELECT headers FROM outbox_quarantine").get(0)).contains("fixed");
        assertThat(change("republish " + POISON + " --consumer shipping --dry-run"))
                .contains(named);
        assertThat(change("release orders order 42 --consumer shipping")).startsWith(named);
        assertThat(quarantined()).isEmpty();
        assertThat(change("skip orders order 42 " + POISON + " --consumer shipping"))
                .startsWith(named);
        assertThat(quarantined()).containsExactly(COPY);
        change("discard " + POISON + " --consumer shipping");

        assertThat(quarantined()).isEmpty();
        assertThat(sql.strings("SELECT id FROM outbox_published")).hasSize(2000);
    }

    @Test
    void anotherConsumersNameChangesNothing() throws SQLException {
        for (String command : List.of("discard " + POISON, "discard " + COPY, "skip orders order 42 " + POISON)) {
            Answer answer = run(command + " --consumer billing --reason r --yes");

            assertThat(answer.exitCode()).isEqualTo(2);
            assertThat(answer.err()).contains("is not parked for the consumer 'billing'");
        }
        assertThat(quarantined()).containsExactly(COPY);
    }

    @Test
    void anotherProducersIdNeedNotBeAUuidButMustBeUnambiguous() throws SQLException {
        String headers = "{\"ce.id\":\"a-17\"}";
        sql.update("UPDATE outbox_waiting SET headers = ? WHERE sequence = 2", headers);
        sql.update("UPDATE outbox_quarantine SET headers = ?", headers);
        assertThat(run("discard a-17 --consumer shipping --reason r --yes").err())
                .contains("Use the ID of one", COPY);

        sql.update("UPDATE outbox_waiting SET headers = NULL WHERE sequence = 2");
        change("discard a-17 --consumer shipping");
        assertThat(quarantined()).isEmpty();
    }

    @Test
    void withoutParkingTheConsumerIsTheOneWhoseErrorTheEventHas() throws SQLException {
        sql.update("DELETE FROM outbox_waiting");
        sql.update("UPDATE outbox_quarantine SET channel = 'orders', headers = NULL, failed_consumer = 'mailer'");
        sql.update("UPDATE outbox_blocked SET channel = 'orders'");

        assertThat(run("find --consumer mailer").out()).containsPattern(COPY + " +orders +mailer");
        assertThat(run("find --consumer shipping").out()).startsWith("No quarantined events");
        assertThat(run("release orders order 42 --consumer shipping --reason r").exitCode())
                .isEqualTo(1);
        change("release orders order 42 --consumer mailer --dry-run");
        change("republish " + COPY + " --consumer mailer");
        assertThat(quarantined()).isEmpty();
    }

    @Test
    void aDiscardSaysThatAllConsumersLoseAnEventThatIsNotParked() throws SQLException {
        sql.update("DELETE FROM outbox_waiting");
        sql.update("UPDATE outbox_quarantine SET channel = 'orders', headers = NULL, failed_consumer = 'billing'");
        sql.update("UPDATE outbox_blocked SET channel = 'orders'");
        subscribeWithoutParking();

        assertThat(change("discard " + COPY + " --consumer billing --dry-run"))
                .contains("deleted for all consumers of the channel: 'billing', 'shipping'.");
        assertThat(run("discard --consumer billing --dry-run --reason r").err())
                .contains("all consumers of the channel 'orders': 'billing', 'shipping'.");
    }

    @Test
    void aMisspeltConsumerIsReported() {
        assertThat(run("find --consumer biling").err()).contains("'biling'", "Known consumers: billing, shipping.");
        assertThat(run("find --consumer billing").err()).isEmpty();
    }

    @Test
    void inspectAndResumeNameThePausedConsumer() throws SQLException {
        subscribeWithoutParking();
        change("pause orders --consumer shipping");

        assertThat(run("inspect 42 --limit 1").out())
                .contains(
                        "The consumer 'shipping' of the channel 'orders' is paused, so all that channel's events wait.");
        assertThat(run("resume orders --reason r").out()).contains("wait for the paused consumer 'shipping'");
    }

    private void subscribeWithoutParking() throws SQLException {
        sql.update("INSERT INTO outbox_subscription (channel, consumer, is_local, parks, seen_at)"
                + " VALUES ('orders', 'billing', TRUE, FALSE, NOW()), ('orders', 'shipping', TRUE, FALSE, NOW())");
    }

    private static List<Integer> sequences(String text) {
        return text.lines()
                .filter(line -> line.startsWith("#"))
                .map(line -> Integer.valueOf(line.substring(1, line.indexOf(' '))))
                .toList();
    }

    private List<String> quarantined() throws SQLException {
        return sql.strings("SELECT id FROM outbox_quarantine");
    }

    private String change(String command) {
        Answer answer = run(command + " --reason test --yes");
        assertThat(answer.exitCode()).as("%s", answer).isZero();
        return answer.out();
    }

    private Answer run(String command) {
        return InProcess.run(
                Map.of("OUTBOX_URL", url, "OUTBOX_USER", "sa", "OUTBOX_PASSWORD", "secret"), command.split(" "));
    }
}
