package org.eeoutbox.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.eeoutbox.simulation.oracle.Consumer;
import org.eeoutbox.simulation.oracle.Effect;
import org.eeoutbox.simulation.oracle.Event;
import org.eeoutbox.simulation.oracle.History;
import org.eeoutbox.simulation.oracle.Row;
import org.eeoutbox.simulation.oracle.Step;
import org.jspecify.annotations.Nullable;

/** One run's view of the database, by plain SQL. A row's payload begins with the name of its event. Thread-safe. */
final class Tables {

    /** Marks a row as an operator's request to reprocess. */
    static final String REQUEST_HEADER = "outbox.reprocess";

    private static final String COLUMNS = "SELECT id, channel, payload, headers, ";
    private static final String UNPUBLISHED = COLUMNS + "reason, error_kind, error FROM outbox_waiting UNION ALL "
            + COLUMNS + "'quarantined', error_kind, error FROM outbox_quarantine UNION ALL "
            + COLUMNS + "'pending', NULL, NULL FROM outbox_event";
    private static final String PUBLISHED = COLUMNS + "'published', NULL, NULL FROM outbox_published";
    private static final List<String> EMPTIED = List.of(
            "event",
            "waiting",
            "quarantine",
            "published",
            "blocked",
            "aggregate",
            "audit",
            "inbox",
            "inbox_sequence",
            "consumer",
            "subscription",
            "rollout",
            "served",
            "node",
            "node_consumer",
            "report",
            "call");

    private interface Mapper<T> {
        T map(ResultSet row) throws SQLException;
    }

    private final DataSource source;
    private final History history;
    private final Map<String, Event> events = new ConcurrentHashMap<>();

    private final Set<UUID> quarantined = new HashSet<>();
    private final Map<UUID, Object> storedIds = new ConcurrentHashMap<>();

    /** Removes what an earlier run has left. */
    Tables(DataSource source, History history) {
        this.history = history;
        this.source = source;
        EMPTIED.forEach(table -> update(source, "DELETE FROM outbox_" + table));
        update(source, "DELETE FROM effect");
        update(source, "UPDATE outbox_channel SET paused_since = NULL");
    }

    static void create(DataSource source) {
        update(source, "CREATE TABLE effect (tick bigint PRIMARY KEY, consumer varchar(20), event varchar(20))");
    }

    void register(Event event) {
        events.put(event.name(), event);
    }

    Event event(String payload) {
        return requireNonNull(events.get(payload.split(" ", 2)[0]), payload);
    }

    /** Whose parked copies a channel holds; null for that of the originals. */
    static @Nullable Consumer consumer(String channel) {
        int at = channel.indexOf('@');
        return at < 0 ? null : Consumer.valueOf(channel.substring(at + 1).toUpperCase(Locale.ROOT));
    }

    /** In the thread's transaction, if it has one. */
    void insert(Effect effect) {
        update(
                source,
                "INSERT INTO effect VALUES (?, ?, ?)",
                effect.tick(),
                effect.consumer().name(),
                effect.event().name());
    }

    List<Effect> effects() {
        return query(
                "SELECT consumer, event, tick FROM effect ORDER BY tick",
                row -> new Effect(Consumer.valueOf(row.getString(1)), event(row.getString(2)), row.getLong(3)));
    }

    /** Records the rows that are new in quarantine. On H2 a row that is moving between two tables may be missed. */
    synchronized List<Row> unpublished() {
        List<Row> rows = query(UNPUBLISHED, this::row);
        for (Row row : rows) {
            if (row.isQuarantined() && quarantined.add(row.id())) {
                history.step(Step.Kind.QUARANTINED)
                        .of(row.event())
                        .consumer(row.consumer())
                        .row(row.id())
                        .request(row.request())
                        .note(row.errorKind())
                        .begin();
            }
        }
        return rows;
    }

    /** An operator has taken the row out of quarantine, so it is new if it is seen there again. */
    synchronized void forget(Row row) {
        quarantined.remove(row.id());
    }

    List<Row> published() {
        return query(PUBLISHED, this::row);
    }

    private Row row(ResultSet row) throws SQLException {
        String channel = row.getString(2);
        return new Row(
                id(row),
                channel,
                consumer(channel),
                event(new String(row.getBytes(3), UTF_8)),
                requireNonNullElse(row.getString(4), "").contains(REQUEST_HEADER),
                row.getString(5),
                requireNonNullElse(row.getString(6), ""),
                requireNonNullElse(row.getString(7), ""));
    }

    /** MySQL has no type for UUIDs. */
    private UUID id(ResultSet row) throws SQLException {
        Object stored = row.getObject(1);
        UUID id = stored instanceof byte[] bytes
                ? new UUID(
                        ByteBuffer.wrap(bytes).getLong(0),
                        ByteBuffer.wrap(bytes).getLong(Long.BYTES))
                : (UUID) stored;
        storedIds.put(id, stored);
        return id;
    }

    /** Lets the time pass for which the relay has postponed a row, since the database's clock cannot be sped up. */
    void makeDue(Row row) {
        update(
                source,
                "UPDATE outbox_waiting SET available_at = occurred_at WHERE error_kind = ? AND id = ?",
                row.errorKind(),
                requireNonNull(storedIds.get(row.id())));
    }

    /** Lets the minute pass for which a killed node counts as running. */
    void expireNode(UUID node) {
        if (query("SELECT id FROM outbox_node", this::id).contains(node)) {
            update(
                    source,
                    "UPDATE outbox_node SET seen_at = seen_at - INTERVAL '2' MINUTE WHERE id = ?",
                    requireNonNull(storedIds.get(node)));
        } else {
            throw new IllegalStateException("The killed node " + node + " has recorded a clean stop.");
        }
    }

    long count(String from) {
        return query("SELECT COUNT(*) FROM " + from, row -> row.getLong(1)).get(0);
    }

    void execute(String update) {
        update(source, update);
    }

    private <T> List<T> query(String query, Mapper<T> mapper) {
        try (Connection connection = source.getConnection();
                PreparedStatement statement = connection.prepareStatement(query);
                ResultSet rows = statement.executeQuery()) {
            List<T> all = new ArrayList<>();
            while (rows.next()) {
                all.add(mapper.map(rows));
            }
            return all;
        } catch (SQLException e) {
            throw new IllegalStateException(query, e);
        }
    }

    private static void update(DataSource source, String update, Object... parameters) {
        try (Connection connection = source.getConnection();
                PreparedStatement statement = connection.prepareStatement(update)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            statement.executeUpdate();
        } catch (SQLException e) {
            throw new IllegalStateException(update, e);
        }
    }
}
