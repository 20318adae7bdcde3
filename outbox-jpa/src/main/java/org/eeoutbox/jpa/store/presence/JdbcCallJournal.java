package org.eeoutbox.jpa.store.presence;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.internal.consumer.CallJournal;
import org.eeoutbox.jpa.jdbc.SqlRunner;

/** Stores the {@link CallJournal}, which detects calls that crash their node, in outbox_node and outbox_call. */
public record JdbcCallJournal(SqlRunner runner) implements CallJournal {

    private static final String FAILURE = "Cannot use outbox_node or outbox_call";
    private static final Duration RETENTION = Duration.ofDays(7);

    @Override
    public void renew(UUID node, Set<String> channels) {
        upsert(
                "UPDATE outbox_node SET seen_at = CURRENT_TIMESTAMP, consumers = ? WHERE id = ?",
                "INSERT INTO outbox_node (seen_at, consumers, id) VALUES (CURRENT_TIMESTAMP, ?, ?)",
                String.join("\n", channels),
                node);
    }

    @Override
    public Map<UUID, Instant> nodes(Set<String> channels) {
        return runner.read(FAILURE, sql -> {
            Map<UUID, Instant> nodes = new HashMap<>();
            sql.forEach(
                    row -> {
                        if (row.getString("consumers").lines().anyMatch(channels::contains)) {
                            nodes.put(sql.uuid(row, "id"), requireNonNull(sql.instant(row, "seen_at")));
                        }
                    },
                    "SELECT id, consumers, seen_at FROM outbox_node");
            return nodes;
        });
    }

    @Override
    public void remove(UUID node) {
        runner.commit(FAILURE, sql -> {
            Instant expired = sql.now().minus(RETENTION);
            sql.update("DELETE FROM outbox_call WHERE node = ? OR started_at < ?", node, expired);
            return sql.update("DELETE FROM outbox_node WHERE id = ? OR seen_at < ?", node, expired);
        });
    }

    @Override
    public int crashes(UUID call, UUID node) {
        return runner.read(
                FAILURE,
                sql -> sql.first(
                                row -> row.getInt("crashes") + (node.equals(sql.uuid(row, "node")) ? 0 : 1),
                                "SELECT node, crashes FROM outbox_call WHERE call_key = ?",
                                call)
                        .orElse(0));
    }

    @Override
    public void begin(UUID call, UUID node, int crashes) {
        upsert(
                "UPDATE outbox_call SET started_at = CURRENT_TIMESTAMP, node = ?, crashes = ? WHERE call_key = ?",
                "INSERT INTO outbox_call (started_at, node, crashes, call_key) VALUES (CURRENT_TIMESTAMP, ?, ?, ?)",
                node,
                crashes,
                call);
    }

    @Override
    public void end(UUID call) {
        runner.commit(FAILURE, sql -> sql.update("DELETE FROM outbox_call WHERE call_key = ?", call));
    }

    private void upsert(String update, String insert, Object... values) {
        runner.commit(FAILURE, sql -> sql.update(update, values) > 0 || sql.update(insert, values) > 0);
    }
}
