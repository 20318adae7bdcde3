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
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Billing and shipping have both failed: on a parked event each, and on a shared one that has billing's error. */
@NullMarked
@Tag("full")
class TwoFailingConsumersTest {

    private static final String SHARED = "00000000-0000-0001-0000-000000000001";
    private static final String BOTH = ": 'billing', 'shipping'.";

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
    private Sql sql;

    @BeforeEach
    void quarantine() throws SQLException {
        sql = Sql.verbatim(DriverManager.getConnection(url, "sa", "secret"));
        run("schema migrate");
        quarantine("orders", UUID.fromString(SHARED), "billing");
        for (String consumer : List.of("billing", "shipping")) {
            quarantine("orders@" + consumer, UUID.randomUUID(), consumer);
            sql.update(
                    "INSERT INTO outbox_subscription (channel, consumer, is_local, parks, seen_at) VALUES ('orders', ?, TRUE, FALSE, NOW())",
                    consumer);
            sql.update(
                    "INSERT INTO outbox_consumer (channel, consumer, idempotent, seen_at) VALUES ('orders', ?, TRUE, NOW())",
                    consumer);
        }
    }

    private void quarantine(String channel, UUID id, String consumer) throws SQLException {
        sql.update("INSERT INTO outbox_channel (channel, shards) VALUES (?, 1)", channel);
        sql.update("INSERT INTO outbox_shard (channel, shard) VALUES (?, 0)", channel);
        sql.update(
                "INSERT INTO outbox_quarantine (channel, id, failed_consumer, sequence, position, aggregatetype, aggregateid,"
                        + " type, shard, schema_version, content_type, occurred_at, quarantined_at, attempts, error_kind, error)"
                        + " VALUES (?, ?, ?, 1, 1, 'order', '42', 'placed', 0, 1, 'text/plain', NOW(), NOW(), 2, 'Broken', 'No')",
                channel,
                id,
                consumer);
        sql.update(
                "INSERT INTO outbox_blocked (channel, event_id, aggregatetype, aggregateid, shard, sequence,"
                        + " previous_sequence, held, since) VALUES (?, ?, 'order', '42', 0, 1, 0, TRUE, NOW())",
                channel,
                id);
    }

    @AfterEach
    void disconnect() throws SQLException {
        sql.connection().close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"discard", "discard --include-parked", "republish", "republish --include-parked"})
    void aConsumersChannelSelectsThatConsumerAlone(String command) throws SQLException {
        Answer answer = run(command + " --channel orders@billing --reason r --yes");

        assertThat(sql.strings("SELECT channel FROM outbox_quarantine"))
                .containsExactlyInAnyOrder("orders", "orders@shipping");
        assertThat(answer.out()).isEqualToIgnoringNewLines("Done: 1 of 1 events.");
        assertThat(answer.err())
                .contains("parked for the consumer 'billing'")
                .doesNotContain("shipping", "--include-parked");
    }

    @Test
    void findListsThatConsumerAlone() {
        assertThat(run("find --channel orders@billing").out())
                .contains("billing")
                .doesNotContain("shipping", SHARED);
        assertThat(run("find --channel orders@billing --include-parked --output json")
                        .json()
                        .getJsonArray("events"))
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "skip orders order 42 " + SHARED + " --consumer billing",
                "skip orders order 42 " + SHARED,
                "discard " + SHARED + " --consumer billing",
                "republish " + SHARED + " --consumer billing",
                "repair " + SHARED + " --consumer billing --set-header a=b",
                "release orders order 42 --consumer billing"
            })
    void aCommandOnASharedEventNamesBothConsumers(String command) throws SQLException {
        sql.update("DELETE FROM outbox_quarantine WHERE channel <> 'orders'");

        assertThat(run(command + " --reason r --dry-run").out()).contains("Would be", BOTH);
        assertThat(run(command + " --reason r --yes").out()).contains(BOTH).doesNotContain("unknown");
        assertThat(sql.strings("SELECT detail FROM outbox_audit"))
                .singleElement()
                .asString()
                .contains(BOTH);
    }

    @ParameterizedTest
    @ValueSource(strings = {"discard", "republish"})
    void aBulkCommandNamesTheConsumersOfEachChannel(String command) throws SQLException {
        String line = command + " --consumer billing --reason r ";
        assertThat(run(line + "--dry-run").err()).contains("all consumers of the channel 'orders'" + BOTH);

        JsonObject result = run(line + "--yes --output json").json();

        assertThat(result.getJsonArray("affected").getValuesAs(JsonObject.class))
                .map(each -> each.getString("channel") + " " + each.get("consumers") + " " + each.get("complete"))
                .containsExactly("orders [\"billing\",\"shipping\"] true", "orders@billing [\"billing\"] true");
        assertThat(sql.strings("SELECT channel FROM outbox_quarantine")).containsExactly("orders@shipping");
        assertThat(sql.strings("SELECT detail FROM outbox_audit WHERE channel = 'orders'")
                        .get(0))
                .contains(BOTH);
    }

    /** In turn: no node runs, one consumer's does not, a broker has the channel, a tenant's store, and nothing is reported. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            UPDATE outbox_subscription SET seen_at = NOW() - INTERVAL '31' MINUTE; \
            UPDATE outbox_consumer SET seen_at = NOW() - INTERVAL '31' MINUTE \
            | : 'billing', 'shipping'. No node has reported 'billing', 'shipping' in the last 30 minutes. Whether the channel has other consumers is unknown.
            UPDATE outbox_subscription SET seen_at = NOW() - INTERVAL '31' MINUTE WHERE consumer = 'shipping'; \
            DELETE FROM outbox_consumer \
            | : 'billing', 'shipping'. No node has reported 'shipping' in the last 30 minutes.
            UPDATE outbox_subscription SET is_local = FALSE \
            | : 'billing', 'shipping'. Whether the channel has other consumers is unknown.
            DELETE FROM outbox_subscription \
            | : 'billing', 'shipping'. Whether the channel has other consumers is unknown.
            DELETE FROM outbox_subscription; DELETE FROM outbox_consumer \
            | , which are unknown.
            """)
    void aLossSaysWhatIsUnknown(String statements, String ending) throws SQLException {
        sql.execute(statements);
        sql.update("DELETE FROM outbox_quarantine WHERE channel <> 'orders'");

        assertThat(run("discard --consumer billing --reason r --dry-run").err().lines())
                .contains("outboxctl: This affects all consumers of the channel 'orders'" + ending);
        for (String command : List.of("skip orders order 42 ", "discard ")) {
            for (String mode : List.of("--dry-run", "--yes")) {
                assertThat(run(command + SHARED + " --consumer billing --reason r " + mode)
                                .out()
                                .strip())
                        .endsWith("for all consumers of the channel" + ending);
            }
        }
        assertThat(sql.strings("SELECT id FROM outbox_quarantine")).isEmpty();
    }

    private Answer run(String command) {
        return InProcess.run(
                Map.of("OUTBOX_URL", url, "OUTBOX_USER", "sa", "OUTBOX_PASSWORD", "secret"), command.split(" "));
    }
}
