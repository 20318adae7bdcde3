package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.jspecify.annotations.NullMarked;

/** An outbox on H2 in which the event of order 548 is published, and quarantined for billing. */
@NullMarked
final class FailedOrder implements AutoCloseable {

    static final UUID EVENT = new UUID(1, 1);
    static final String SEQUENCE = "1000000003000001";

    final Map<String, String> environment = new HashMap<>();
    final Sql sql;
    final UUID copy;

    FailedOrder() throws SQLException {
        String url = "jdbc:h2:mem:" + UUID.randomUUID();
        environment.putAll(Map.of("OUTBOX_URL", url, "OUTBOX_USER", "sa", "OUTBOX_PASSWORD", "secret"));
        sql = Sql.verbatim(DriverManager.getConnection(url, "sa", "secret"));
        run("schema migrate", 0);
        register("orders");
        insert("published", "orders", EVENT, "sequence, published_at", SEQUENCE + ", NOW()");
        copy = quarantineFor("billing");
    }

    UUID quarantineFor(String consumer) throws SQLException {
        UUID id = UUID.randomUUID();
        String channel = "orders@" + consumer;
        register(channel);
        insert(
                "quarantine",
                channel,
                id,
                "sequence, quarantined_at, attempts, error_kind, error",
                "1, NOW(), 2, 'Broken', 'The total is negative.'");
        sql.update(
                "UPDATE outbox_quarantine SET headers = ?",
                "{\"ce.id\":\"" + EVENT + "\",\"ce.sequence\":\"" + SEQUENCE + "\",\"ce.subject\":\"548\"}");
        sql.update(
                "INSERT INTO outbox_blocked (channel, aggregatetype, aggregateid, shard, event_id, sequence,"
                        + " previous_sequence, held, since) VALUES (?, 'order', '548', 0, ?, 1, 0, TRUE, NOW())",
                channel,
                id);
        sql.update(
                "INSERT INTO outbox_subscription (channel, consumer, is_local, parks, seen_at) VALUES ('orders', ?, TRUE, TRUE, NOW())",
                consumer);
        sql.update(
                "INSERT INTO outbox_consumer (channel, consumer, idempotent, seen_at) VALUES ('orders', ?, TRUE, NOW())",
                consumer);
        return id;
    }

    /** Lets billing's event wait an hour for its next attempt instead. */
    void backOff() throws SQLException {
        change("republish " + copy, 0);
        sql.update(
                "UPDATE outbox_waiting SET attempts = 2, error_kind = 'Broken', error = 'No', available_at = DATEADD(HOUR, 1, NOW())");
    }

    List<String> channelsIn(String table) throws SQLException {
        return sql.strings("SELECT channel FROM outbox_" + table + " ORDER BY channel");
    }

    String change(String command, int exitCode) {
        return run(command + " --reason test --yes", exitCode);
    }

    /** Checks the exit code, and returns both streams. */
    String run(String command, int exitCode) {
        Answer answer = InProcess.run(environment, command.split(" ", -1));
        assertThat(answer.exitCode()).as("%s: %s", command, answer).isEqualTo(exitCode);
        return answer.out() + answer.err();
    }

    private void register(String channel) throws SQLException {
        sql.update("INSERT INTO outbox_channel (channel, shards) VALUES (?, 1)", channel);
        sql.update("INSERT INTO outbox_shard (channel, shard) VALUES (?, 0)", channel);
    }

    private void insert(String table, String channel, UUID id, String columns, String values) throws SQLException {
        sql.update("""
                INSERT INTO outbox_%s (channel, id, aggregatetype, aggregateid, type, shard, position, schema_version,
                    content_type, payload, occurred_at, %s)
                VALUES (?, ?, 'order', '548', 'order.placed', 0, NEXT VALUE FOR outbox_position, 1,
                    'application/json', STRINGTOUTF8('[-25]'), NOW(), %s)
                """.formatted(table, columns, values), channel, id);
    }

    @Override
    public void close() throws SQLException {
        sql.connection().close();
    }
}
