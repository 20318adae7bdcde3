package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Publisher;
import org.eeoutbox.jpa.store.Schema;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What status and doctor say while billing is sick or paused. It shares the local channel orders with shipping, and both park. */
@Tag("full")
class SickConsumerStatusTest {

    private static final String BILLING = "orders@billing";
    private static final String SHIPPING = "orders@shipping";
    private static final String ORIGINAL = "{\"ce.id\":\"order-4711\"}";

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
    private Sql sql;

    @BeforeEach
    void deploy() throws SQLException {
        sql = Sql.verbatim(DriverManager.getConnection(url, "sa", "secret"));
        run("schema migrate");
        sql.update(
                "INSERT INTO outbox_channel (channel, shards) VALUES ('orders', 1), (?, 1), (?, 1)", BILLING, SHIPPING);
        sql.update("INSERT INTO outbox_shard (channel, shard) SELECT channel, 0 FROM outbox_channel");
        sql.update("INSERT INTO outbox_subscription (channel, consumer, is_local, parks, seen_at) VALUES"
                + " ('orders', 'billing', TRUE, TRUE, NOW()), ('orders', 'shipping', TRUE, TRUE, NOW())");
        sql.update("INSERT INTO outbox_consumer (channel, consumer, idempotent, seen_at)"
                + " SELECT channel, consumer, TRUE, seen_at FROM outbox_subscription");
    }

    @AfterEach
    void disconnect() throws SQLException {
        sql.connection().close();
    }

    @Test
    void aStarvedConsumerLagsWithItsChannelAndKeepsItsOwnCounts() throws SQLException {
        pending("orders", 104, 600);
        waiting("orders", 700, "running", "running", "Billing.charge has been running for 55 s.");
        waiting(BILLING, 5, "retry", "CallTimeoutException", "Billing.charge: timed out");

        JsonObject shipping = status(SHIPPING);
        assertThat(shipping.getString("state")).isEqualTo("lagging");
        assertThat(shipping.getString("reason")).isEqualTo("Its channel 'orders' is 12 min behind; see that row.");
        assertThat(shipping.getString("cause")).isEqualTo("see-channel");
        assertThat(shipping.getJsonObject("pending").getInt("value")).isZero();
        assertThat(shipping.getInt("lagSeconds")).isZero();
        assertThat(reason("orders")).startsWith("Calls hang: Billing.charge has been running for 55 s.");
        assertThat(reason(BILLING)).contains("1 event will be retried after CallTimeoutException");
        assertThat(run("status").out()).containsPattern("orders +shipping +lagging .*see that row");
    }

    @Test
    void doctorReportsALocalBacklogOnceAndSuspectsNoBroker() throws SQLException {
        pending("orders", 104, 600);

        assertThat(run("doctor").out())
                .contains("Channel 'orders': ", "pause")
                .doesNotContain("broker", "unread: Consumer '");

        sql.update("UPDATE outbox_subscription SET is_local = FALSE");
        assertThat(run("doctor").out()).contains("reaches the broker");
    }

    @Test
    void aBacklogDoesNotHideTheCommandForFailedEvents() throws SQLException {
        pending(BILLING, 104, 600);
        waiting(BILLING, 5, "retry", "TaxException", "no rate");
        waiting(BILLING, 5, "retry", "CardException", "declined");

        assertThat(status(BILLING).getString("cause")).isEqualTo("backlog");
        assertThat(run("status").err()).contains("outboxctl retry --failed --channel orders --consumer billing");
    }

    @Test
    void aBacklogIsNamedBeforeItIsAMinuteOld() throws SQLException {
        pending("orders", 104, 15);

        assertThat(reason(SHIPPING)).contains(" behind").doesNotContain("No event is late");
        assertThat(reason("orders")).contains(" behind").doesNotContain("No event is late");
    }

    @Test
    void aCallThatHangsIsNamedAlthoughNothingIsPending() throws SQLException {
        waiting("orders", 600, "running", "running", "Billing.charge has been running for 599 s.");

        assertThat(status(SHIPPING).getString("state")).isEqualTo("lagging");
        assertThat(status("orders").getString("state")).isEqualTo("degraded");
        assertThat(reason("orders")).contains("Billing.charge").doesNotContain("No event is late");
    }

    @Test
    void aConsumerThatIsGoneOrWhoseChannelIsReadExternallyDoesNotLag() throws SQLException {
        pending("orders", 1, 600);
        sql.update("UPDATE outbox_subscription SET seen_at = DATEADD(DAY, -1, NOW()) WHERE consumer = 'billing'");
        assertThat(status(BILLING).getString("state")).isEqualTo("ok");

        sql.update("UPDATE outbox_channel SET " + Publisher.SWITCH + " WHERE channel = 'orders'");
        assertThat(status(SHIPPING).getString("state")).isEqualTo("ok");
    }

    @Test
    void aConsumerOfAPausedChannelSaysSo() {
        run("pause orders --reason maintenance");

        assertThat(reason(SHIPPING)).startsWith("Its channel 'orders' is paused");
        assertThat(status(SHIPPING).getString("state")).isEqualTo("ok");
    }

    @Test
    void nothingIsPromisedAboutEventsInABroker() throws SQLException {
        assertThat(reason(SHIPPING)).isEqualTo("No event is late, blocked or quarantined.");

        sql.update("UPDATE outbox_subscription SET is_local = FALSE");
        assertThat(reason(SHIPPING)).startsWith("No parked event is late").contains("broker");
        assertThat(status(SHIPPING).getString("state")).as("for scripts").isEqualTo("ok");
        assertThat(run("status").out()).containsPattern("shipping +unknown ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            EJBException | jakarta.ejb.EJBException: java.lang.NullPointerException: secret | NullPointerException
            TransactionalException | jakarta.transaction.TransactionalException: no; root cause: a.B$StaleException | StaleException
            TaxException | a.TaxException: secret; root cause: java.net.ConnectException | TaxException
            RuntimeException | java.lang.RuntimeException: secret | RuntimeException
            RollbackException | a.RollbackException: secret [SQL state 23505] | SQL error 23505 (duplicate key)
            RollbackException | a.RedactedException: a.PSQLException, SQL state 22P02, error code 0 | SQL error 22P02 (invalid value)
            """)
    void aFailureIsNamedWithoutItsWrappersAndItsMessage(String kind, String error, String named) throws SQLException {
        waiting(BILLING, 0, "retry", kind, "shop.OnError.charge: " + error);

        assertThat(reason(BILLING))
                .startsWith("1 event will be retried after " + named + ". ")
                .doesNotContain("secret");
        assertThat(run("find --state waiting --error-kind " + kind).out()).contains("order-4711");
    }

    @Test
    void anOpenCircuitBreakerIsNamedAndItsEventsAge() throws SQLException {
        String open = "circuit breaker is open. Fix the cause; the events wait without using attempts";
        waiting(BILLING, 0, "retry", "circuit-open", "Billing.charge: down");
        assertThat(status(BILLING).getString("state")).isEqualTo("degraded");
        assertThat(reason(BILLING)).contains(open);

        sql.update("UPDATE outbox_waiting SET occurred_at = DATEADD(HOUR, -1, NOW())");
        assertThat(status(BILLING).getString("state")).isEqualTo("lagging");
        assertThat(status(BILLING).getInt("lagSeconds")).isGreaterThanOrEqualTo(3_600);
        assertThat(reason(BILLING)).contains(open).doesNotContain("request", "overdue");
        assertThat(run("doctor").out()).contains(open);
        assertThat(run("find --state waiting").out()).contains("circuit-open, due at");
    }

    @Test
    void theOverdueEventsOfAnOpenBreakerDoNotBlameTheRelay() throws SQLException {
        waiting(BILLING, 3_600, "retry", "circuit-open", "Billing.charge: down");
        sql.update("UPDATE outbox_waiting SET available_at = occurred_at, aggregateid = 'held'");
        assertThat(reason(BILLING))
                .as("without a recent probe")
                .contains("1 h behind. Check that the application runs")
                .doesNotContain("is open", "overdue");

        waiting(BILLING, 3_600, "retry", "circuit-open", "Billing.charge: down");
        waiting(BILLING, 3_600, "retry", "ConnectException", "Billing.charge: down");
        assertThat(reason(BILLING))
                .startsWith("Its calls fail with ConnectException, so its circuit breaker is open.")
                .doesNotContain("overdue");
        assertThat(run("doctor").out()).contains("circuit breaker is open").doesNotContain("No relay", "a relay runs");
    }

    @Test
    void aNodesRemedyIsTheOnlyOne() throws SQLException {
        String report = "The consumer 'billing' is stopped by 10 calls that do not return. Restart the node.";
        waiting(BILLING, 0, "retry", "circuit-open", "Billing.charge: timed out");
        waiting(BILLING, 0, "retry", "CallTimeoutException", "Billing.charge: timed out");
        waiting(BILLING, 0, "running", "running", report);

        for (String text : new String[] {reason(BILLING), run("doctor").out()}) {
            assertThat(text).contains(report).doesNotContain("by themselves", "Restore", "retried");
        }
        assertThat(reason(BILLING)).isEqualTo(report);
    }

    @Test
    void anEventThatWaitsWithoutUsingAttemptsCanBeRepaired() throws SQLException {
        for (String kind : new String[] {"circuit-open", "retry-after", "first-call-failed"}) {
            UUID id = waiting(BILLING, 0, "retry", kind, "Billing.charge: down");

            assertThat(run("repair --yes --reason r --set-header a=b " + id).out())
                    .contains("was repaired");
        }
    }

    @Test
    void aLateParkedEventsRowNamesNoCopy() throws SQLException {
        pending(BILLING, 1, 600);

        assertThat(reason(BILLING)).isEqualTo("10 min behind. Check that the application runs.");
    }

    @Test
    void aBacklogOutranksOneRetryAndNamesTheBusiestConsumer() throws SQLException {
        pending("orders", 4_616, 600);
        waiting("orders", 5, "retry", "TransactionalException", "Billing.charge: rolled back");
        waiting("orders", 600, "running", "running", "shop.Shipping.on has been running for 0 s.");
        String advice = ". Unless it catches up, see 'Backlog' in the runbook.";
        assertThat(reason("orders")).as("by a node of release 8").isEqualTo("10 min behind" + advice);

        sql.update("UPDATE outbox_waiting SET error = error || ?", " The consumer 'billing' takes the most time.");
        assertThat(reason("orders")).endsWith("'billing' takes the most time" + advice);
    }

    @Test
    void theReportOfANodeThatHasDiedShowsNoHangingCall() throws SQLException {
        waiting("orders", 600, "running", "running", "Billing.charge has been running for 162 s.");
        sql.update("UPDATE outbox_waiting SET available_at = DATEADD(SECOND, -20, NOW())");

        assertThat(reason("orders")).contains("Check that the application runs");
    }

    @ParameterizedTest
    @CsvSource({"running, running, 0, calls-hang", "retry, ConnectException, 5, keeps-failing"})
    void troubleThatBlocksNoAggregateIsNotOkButFailsNoScript(String reason, String kind, int attempts, String cause)
            throws SQLException {
        int exitCode = run("doctor").exitCode();
        waiting(BILLING, 162, reason, kind, "Billing.charge has been running for 162 s.");
        sql.update("UPDATE outbox_waiting SET attempts = ?", attempts);

        assertThat(status(BILLING).getString("state")).isEqualTo("degraded");
        assertThat(status(BILLING).getString("cause")).isEqualTo(cause);
        assertThat(run("status").exitCode()).isZero();
        Answer doctor = run("doctor");
        assertThat(doctor.out()).containsPattern("advice +unread").doesNotContainPattern("(warning|error) +unread");
        assertThat(doctor.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void aHangIsNotOkAfterTheTimeoutHasRestartedItsCall() throws SQLException {
        waiting(BILLING, 12, "running", "running", "Billing.charge has been running for 12 s.");
        assertThat(status(BILLING).getString("state")).isEqualTo("ok");

        sql.update("UPDATE outbox_waiting SET occurred_at = DATEADD(MINUTE, -10, NOW())");

        assertThat(status(BILLING).getString("state")).isEqualTo("degraded");
        assertThat(reason(BILLING)).contains("hang: Billing.charge has been running for 12 s", "10 min old");
        assertThat(run("doctor").out()).doesNotContainPattern("(warning|error) +unread");
    }

    @Test
    void repeatedTimeoutsAreAHangAndNoPoison() throws SQLException {
        waiting(BILLING, 600, "retry", "CallTimeoutException", "Billing.charge: timed out");
        sql.update("UPDATE outbox_waiting SET attempts = 8");

        assertThat(status(BILLING).getString("cause")).isEqualTo("calls-hang");
        assertThat(reason(BILLING)).contains("timeout", "10 min old").doesNotContain("discard");
    }

    @Test
    void severalFailingEventsMayBeAnOutageSoNoDiscardIsAdvised() throws SQLException {
        waiting(BILLING, 600, "retry", "ConnectException", "Billing.charge: down");
        waiting(BILLING, 600, "retry", "SocketException", "Billing.charge: down");
        sql.update("UPDATE outbox_waiting SET attempts = 9");

        assertThat(reason(BILLING)).contains("2 events keep failing", "retried").doesNotContain("discard");
    }

    @Test
    void suggestedCommandsKeepTheSchema() throws SQLException {
        UUID id = waiting(BILLING, 0, "retry", "ConnectException", "Billing.charge: down");
        sql.update("UPDATE outbox_waiting SET attempts = 9");
        String show = "show order-4711 --consumer billing --schema=PUBLIC";

        assertThat(run("status --schema PUBLIC").err()).contains(show);
        assertThat(run("find --schema PUBLIC").err()).contains("show " + id + " --schema=PUBLIC");
        assertThat(run(show).out()).contains("order-4711");
    }

    @Test
    void aGapThatHasOpenedTheBreakerBlamesNoService() throws SQLException {
        waiting(
                BILLING,
                9,
                "retry",
                "circuit-open",
                "Billing.charge: org.eeoutbox.OutboxOrderException: Event 7, sequence 4, arrived before its predecessor, sequence 3 (consumer 'billing').");

        assertThat(reason(BILLING)).startsWith("Sequence 3 of order").doesNotContain("service");
        assertThat(run("status").err())
                .contains("For billing on orders, ", ": outboxctl repair order-4711 --consumer billing ", "--dry-run");
    }

    @Test
    void theSuggestedCommandShowsTheEvent() throws SQLException {
        UUID id = waiting(BILLING, 0, "retry", "newer-format", "It has format 2.");

        assertThat(reason(BILLING)).contains("Upgrade the nodes");
        assertThat(run("status").err())
                .contains("outboxctl show order-4711 --consumer billing")
                .doesNotContain(id.toString());
        assertThat(run("show order-4711 --consumer billing").out()).contains("order-4711", "It has format 2.");
    }

    @Test
    void aPauseThatLeavesEventsInTheBrokerShowsInStatusAndDoctor() throws SQLException {
        sql.update("DELETE FROM outbox_shard WHERE channel <> 'orders'");
        sql.update("DELETE FROM outbox_channel WHERE channel <> 'orders'");
        sql.update("UPDATE outbox_subscription SET is_local = FALSE, parks = FALSE");
        run("pause orders --consumer billing --reason outage");

        assertThat(status(BILLING).getString("state")).isEqualTo("paused");
        assertThat(reason("orders"))
                .contains("Its consumer 'billing' needs attention")
                .doesNotContain("No event is late");
        assertThat(run("doctor").out()).contains("The consumer 'billing' was paused", "outboxctl resume");

        run("resume orders --consumer billing --reason back");
        assertThat(run("status").out()).doesNotContain("billing");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void doctorOnlyAdvisesOnThePauseOfABrokersConsumer(boolean parks) throws SQLException {
        sql.update("UPDATE outbox_subscription SET is_local = FALSE, parks = ?", parks);
        if (!parks) {
            sql.update("DELETE FROM outbox_channel WHERE channel <> 'orders'");
        }
        run("pause orders --consumer billing --reason outage");

        Answer doctor = run("doctor");

        assertThat(doctor.out()).containsPattern("advice +unread: .*'billing' was paused");
        assertThat(doctor.out()).doesNotContainPattern("(warning|error) +unread");
    }

    @Test
    void doctorStillWarnsOfOtherPausesAndOfAPausedConsumersQuarantine() throws SQLException {
        String warning = "warning +unread: Consumer 'billing' of the channel 'orders'";
        run("pause orders --consumer billing --reason outage");
        assertThat(run("doctor").out()).as("a local consumer").containsPattern(warning);

        sql.update("UPDATE outbox_subscription SET is_local = FALSE");
        run("pause orders@billing --reason outage");
        assertThat(run("doctor").out()).as("a channel").containsPattern(warning);

        run("resume orders@billing --reason back");
        pending(BILLING, 1, 0);
        sql.update("INSERT INTO outbox_quarantine (" + Schema.EVENT_COLUMNS
                + ", quarantined_at, attempts, error_kind, error)" + " SELECT " + Schema.EVENT_COLUMNS
                + ", NOW(), 1, 'Down', 'down' FROM outbox_event");
        assertThat(run("doctor").out()).as("a quarantined event").containsPattern(warning);
    }

    @Test
    void aPauseDoesNotClaimToStopAnotherApplicationsConsumer() throws SQLException {
        sql.update("UPDATE outbox_subscription SET is_local = FALSE, parks = FALSE");
        sql.update(
                "INSERT INTO outbox_subscription (channel, consumer, is_local, parks, seen_at)"
                        + " SELECT channel, 'crm', FALSE, FALSE, DATEADD(SECOND, -1, seen_at) FROM outbox_subscription LIMIT 1");

        assertThat(run("pause orders --consumer billing --reason outage").out())
                .contains("these consumers wait too: shipping.", "go on unless it also has 'billing': crm.");

        run("pause orders --consumer crm --reason outage");
        assertThat(run("resume orders --consumer billing --reason back").out())
                .contains("It gets the events that it has missed", "unless it also has", "crm")
                .doesNotContain("waits until");
    }

    private void pending(String channel, int events, int ageSeconds) throws SQLException {
        sql.update(
                "INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version, sequence,"
                        + " content_type, headers, occurred_at) SELECT ?, 0, RANDOM_UUID(), 'order', X, 'placed', 1, 1,"
                        + " 'text/plain', ?, DATEADD(SECOND, " + -ageSeconds + ", NOW()) FROM SYSTEM_RANGE(1, " + events
                        + ")",
                channel,
                ORIGINAL);
    }

    private UUID waiting(String channel, int ageSeconds, String reason, String kind, String error) throws SQLException {
        UUID id = UUID.randomUUID();
        sql.update(
                "INSERT INTO outbox_waiting (channel, shard, id, aggregatetype, aggregateid, type, schema_version, sequence,"
                        + " previous_sequence, content_type, headers, occurred_at, reason, available_at, attempts,"
                        + " error_kind, error) VALUES (?, 0, ?, 'order', ?, 'placed', 1, 1, 0, 'text/plain', ?,"
                        + " DATEADD(SECOND, " + -ageSeconds + ", NOW()), ?, DATEADD(HOUR, 1, NOW()), 0, ?, ?)",
                channel,
                id,
                kind,
                ORIGINAL,
                reason,
                kind,
                error);
        return id;
    }

    private String reason(String channel) {
        return status(channel).getString("reason");
    }

    private JsonObject status(String channel) {
        return run("status --output json").json().getJsonArray("channels").getValuesAs(JsonObject.class).stream()
                .filter(each -> each.getString("name").equals(channel))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No row for " + channel));
    }

    private Answer run(String command) {
        return InProcess.run(
                Map.of("OUTBOX_URL", url, "OUTBOX_USER", "sa", "OUTBOX_PASSWORD", "secret"), command.split(" "));
    }
}
