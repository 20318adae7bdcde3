package org.eeoutbox.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands in a consumer's database, which has the channel orders@billing but not orders. */
@Tag("smoke")
class ParkedEventsTest {

    private static final String ORIGINAL = "019aa000-0000-7000-8000-000000000001";
    private static final UUID COPY = new UUID(3, 3);

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
    private Sql sql;

    @BeforeEach
    void parkAnEvent() throws SQLException {
        sql = Sql.verbatim(DriverManager.getConnection(url, "sa", "secret"));
        run("schema migrate");
        sql.update("INSERT INTO outbox_channel (channel, shards) VALUES ('orders@billing', 1)");
        sql.update("INSERT INTO outbox_shard (channel, shard) VALUES ('orders@billing', 0)");
        sql.update(
                "INSERT INTO outbox_waiting (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                        + " sequence, previous_sequence, content_type, headers, occurred_at, reason, available_at, attempts,"
                        + " error_kind, error) VALUES ('orders@billing', 0, ?, 'order', 'ann', 'placed', 1, 1, 0,"
                        + " 'text/plain', ?, NOW(), 'retry', DATEADD(HOUR, 1, NOW()), 1, 'Broken', 'Billing.bill: no')",
                COPY,
                "{\"ce.id\":\"" + ORIGINAL + "\"}");
        sql.update(
                "INSERT INTO outbox_blocked (channel, aggregatetype, aggregateid, shard, event_id, sequence,"
                        + " previous_sequence, held, since) VALUES ('orders@billing', 'order', 'ann', 0, ?, 1, 0, TRUE, NOW())",
                COPY);
    }

    @AfterEach
    void disconnect() throws SQLException {
        sql.connection().close();
    }

    @Test
    void showFindsTheCopyByEitherId() {
        for (String id : new String[] {ORIGINAL, COPY.toString(), "--original-id " + ORIGINAL}) {
            assertThat(run("show --details " + id).out())
                    .contains("id         " + ORIGINAL, "consumer   billing")
                    .contains("copy       " + COPY + " on orders@billing");
        }
        assertThat(run("show --output json " + ORIGINAL)
                        .json()
                        .getJsonObject("parked")
                        .getString("originalId"))
                .isEqualTo(ORIGINAL);
        assertThat(run("show --original-id other").exitCode()).isEqualTo(1);
        assertThat(run("show").exitCode()).isEqualTo(2);
    }

    @Test
    void everyChangeAppliesToAParkedEvent() throws SQLException {
        assertThat(run("find --state waiting --channel orders@billing").out()).contains(ORIGINAL);
        change("pause orders@billing");
        change("resume orders@billing");
        change("release orders@billing order ann");
        change("skip --yes orders@billing order ann " + COPY);
        change("repair --yes --header ce.type=paid " + COPY);
        assertThat(sql.strings("SELECT headers FROM outbox_quarantine"))
                .containsExactly("{\"ce.id\":\"" + ORIGINAL + "\",\"ce.type\":\"paid\"}");
        change("republish --yes --channel orders@billing");
        change("discard --yes " + COPY);
        assertThat(sql.strings("SELECT id FROM outbox_waiting UNION SELECT id FROM outbox_quarantine"))
                .isEmpty();
    }

    @Test
    void setHeaderKeepsTheProducersOtherHeaders() throws SQLException {
        sql.update(
                "UPDATE outbox_waiting SET headers = ?",
                "{\"ce.id\":\"7\",\"ce.subject\":\"ann\",\"id\":\"203\",\"trace\":\"1\"}");

        change("repair --yes --set-header customer=acme --set-header trace= --set-header ce.subject= " + COPY);

        assertThat(sql.strings("SELECT headers FROM outbox_waiting"))
                .containsExactly("{\"ce.id\":\"7\",\"customer\":\"acme\",\"id\":\"203\"}");
    }

    @Test
    void setHeaderKeepsWhatAnotherRepairSetMeanwhile() throws SQLException {
        sql.update("UPDATE outbox_waiting SET headers = ?", "{\"ce.id\":\"7\"}");
        InputStream original = System.in;
        System.setIn(new ByteArrayInputStream("{}".getBytes(UTF_8)) {
            @Override
            public void close() {
                change("repair --yes --set-header region=eu " + COPY);
            }
        });
        try {
            change("repair --yes --set-header customer=acme --payload-file - " + COPY);
        } finally {
            System.setIn(original);
        }

        assertThat(sql.strings("SELECT headers FROM outbox_waiting"))
                .containsExactly("{\"ce.id\":\"7\",\"customer\":\"acme\",\"region\":\"eu\"}");
    }

    @Test
    void setHeaderLeavesDamagedHeadersAlone() throws SQLException {
        sql.update("UPDATE outbox_waiting SET headers = '{broken'");

        Answer answer = run("repair --reason r --yes --set-header customer=acme " + COPY);

        assertThat(answer.exitCode()).isEqualTo(2);
        assertThat(answer.err()).contains("replace them all with --header");
        assertThat(sql.strings("SELECT headers FROM outbox_waiting")).containsExactly("{broken");
    }

    @Test
    void aRepairNamesTheHeadersThatItRemoves() throws SQLException {
        sql.update("UPDATE outbox_waiting SET headers = ?", "{\"ce.id\":\"7\",\"id\":\"203\"}");

        assertThat(run("repair --reason r --yes --header customer=acme " + COPY).out())
                .contains("headers [customer], removed headers [id].");
    }

    @Test
    void aFilterOnTheOriginalsChannelNamesTheParkedOne() {
        assertThat(run("republish --channel orders --reason r --dry-run").err())
                .contains("add --include-parked or --consumer billing.");
        assertThat(run("find --channel orders --output json").err()).contains("--consumer billing.");
        assertThat(run("find --channel orders").err())
                .hasLineCount(1)
                .startsWith("outboxctl: an event has failed in the consumer 'billing'");
        assertThat(run("find --channel orders@billing").err())
                .hasLineCount(1)
                .startsWith("outboxctl: an event has failed in the consumer 'billing'");
        assertThat(run("replay --channel orders --from 2026-01-01 --until now --reason r --dry-run")
                        .err())
                .contains("no relay has registered")
                .doesNotContain("--consumer");
    }

    @Test
    void aChangeThatFindsNothingOnTheOriginalsChannelNamesTheParkedOne() {
        for (String command : new String[] {"release orders order ann", "skip --yes orders order ann " + COPY}) {
            Answer answer = run(command + " --reason r");
            assertThat(answer.exitCode()).isEqualTo(1);
            assertThat(answer.err()).contains("add --consumer billing.");
        }
    }

    @Test
    void theListShowsTheErrorBehindTheConsumersName() throws SQLException {
        String error = "InvoiceConsumer.onOrderPlaced: java.lang.IllegalStateException: The customer has no address";
        sql.update("UPDATE outbox_waiting SET error = ?", error);
        assertThat(run("find --state waiting").out()).contains(error);
    }

    @Test
    void eraseTakesTheOriginalsChannel() throws SQLException {
        change("erase orders order ann --include-unpublished --yes");
        assertThat(sql.strings("SELECT channel FROM outbox_waiting UNION SELECT channel FROM outbox_blocked"))
                .isEmpty();
    }

    @Test
    void doctorReportsParkedEventsThatNobodyRetries() throws SQLException {
        String fix = "outbox.consumer.orders.on-failure=park";
        assertThat(run("doctor").out()).doesNotContain(fix);
        sql.update("UPDATE outbox_waiting SET occurred_at = DATEADD(HOUR, -2, NOW()),"
                + " available_at = DATEADD(HOUR, -1, NOW())");
        assertThat(run("doctor").out())
                .contains("Consumer 'billing' of the channel 'orders'", "1 h behind", "consumer 'billing'", fix);
    }

    @Test
    void doctorNamesTheConsumerThatQuarantinedCopiesNeed() {
        change("skip --yes orders@billing order ann " + COPY);

        assertThat(run("doctor").out()).contains("1 event is quarantined", "parked for the consumer 'billing'");
    }

    @Test
    void doctorWarnsThatRestoringANameCanRepeatAnEffect() {
        change("skip --yes orders@billing order ann " + COPY);

        assertThat(run("doctor").out())
                .containsSubsequence(
                        "would repeat their effect", "first discard", "restore the name", "keep the group");
    }

    @Test
    void doctorSuspectsNoRenameWhileTheConsumerRuns() throws SQLException {
        sql.update("INSERT INTO outbox_consumer (channel, consumer, idempotent, seen_at)"
                + " VALUES ('orders', 'billing', TRUE, NOW())");
        sql.update("UPDATE outbox_waiting SET occurred_at = DATEADD(HOUR, -2, NOW()),"
                + " available_at = DATEADD(HOUR, -1, NOW())");
        assertThat(run("doctor").out())
                .contains("1 h behind", "consumer 'billing'")
                .doesNotContain("renamed");

        change("skip --yes orders@billing order ann " + COPY);
        Answer poison = run("doctor");
        assertThat(poison.exitCode()).isEqualTo(1);
        assertThat(poison.out())
                .contains(
                        "1 event is quarantined",
                        "consumer 'billing'",
                        "'outboxctl find --channel orders --consumer billing'")
                .doesNotContain("renamed", "first discard", "on-failure", "tenant");

        sql.update("UPDATE outbox_consumer SET seen_at = DATEADD(HOUR, -1, NOW())");
        assertThat(run("doctor").out()).contains("No relay has offered that consumer", "renamed");
    }

    @Test
    void doctorSaysThatEventsGoOnOnlyIfTheirConsumerRuns() throws SQLException {
        assertThat(run("doctor").out())
                .contains("No relay has offered that consumer", "stranded")
                .doesNotContain("need no command", "takes them over");

        sql.update("INSERT INTO outbox_consumer (channel, consumer, idempotent, seen_at)"
                + " VALUES ('orders', 'billing', TRUE, NOW())");
        assertThat(run("doctor").out()).contains("need no command").doesNotContain("stranded");
    }

    @Test
    void doctorReportsUnknownTypesButNotSlowCalls() throws SQLException {
        sql.update("UPDATE outbox_waiting SET error_kind = 'unknown-type'");
        assertThat(run("doctor").out())
                .contains(
                        "No running node has a method for the events of type 'placed'. Waiting: 1.", "run the discard")
                .doesNotContain("unknown-types=skip");
        assertThat(run("show " + COPY).out())
                .contains("waiting    unknown-type")
                .doesNotContain("error");

        sql.update("UPDATE outbox_waiting SET reason = 'running', error_kind = 'running'");
        assertThat(run("doctor").out()).contains("ok       unread");
    }

    private void change(String command) {
        Answer answer = run(command + " --reason test");
        assertThat(answer.exitCode()).as(answer.toString()).isZero();
    }

    private Answer run(String command) {
        return InProcess.run(
                Map.of("OUTBOX_URL", url, "OUTBOX_USER", "sa", "OUTBOX_PASSWORD", "secret"), command.split(" "));
    }
}
