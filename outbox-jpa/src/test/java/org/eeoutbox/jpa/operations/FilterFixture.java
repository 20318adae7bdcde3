package org.eeoutbox.jpa.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.operations.AggregateKey;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Two channels, two consumers and two tenants. Each channel has five queues for each tenant, which a letter names:
 *
 * <pre>
 * letter  stored on         aggregate  type    error of   error kind
 * e       the channel       order 42   placed
 * B       channel@billing   order 42   placed  billing    Timeout
 * S       channel@shipping  order 42   placed  shipping   Invalid
 * b       the channel       order 43   paid    billing    Timeout
 * s       the channel       cart 44    paid    shipping   Invalid
 * </pre>
 *
 * <p>Each queue has a published event. All but {@code e} also have a quarantined one, which blocks a third. Acme's events were
 * published and quarantined on 1 March 2026, and Globex's a day later.
 */
@NullMarked
final class FilterFixture {

    static final Instant MARCH_1 = Instant.parse("2026-03-01T00:00:00Z");

    private static final List<String> CHANNELS = List.of("orders", "payments");
    private static final List<String> CONSUMERS = List.of("billing", "shipping");
    private static final List<String> TENANTS = List.of("acme", "globex");
    private static final List<String> EVENT_TABLES = List.of("event", "waiting", "quarantine", "published");

    /** The rows of one aggregate on one stored channel. */
    record Queue(String channel, String tenant, char letter) {

        String consumer() {
            return letter == 'B' || letter == 'b' ? "billing" : "shipping";
        }

        boolean isParked() {
            return letter == 'B' || letter == 'S';
        }

        AggregateKey key() {
            String id =
                    switch (letter) {
                        case 'b' -> "43";
                        case 's' -> "44";
                        default -> "42";
                    };
            return new AggregateKey(
                    isParked() ? channel + "@" + consumer() : channel,
                    letter == 's' ? "cart" : "order",
                    tenant + "/" + id);
        }

        /** The id of the row with a sequence: 1 is published, 2 quarantined, and 3 blocked. */
        UUID rowId(int sequence) {
            return UUID.nameUUIDFromBytes((this + " " + sequence).getBytes(UTF_8));
        }

        /** The id by which an operator knows that row's event. Both consumers' copies have the same. */
        UUID eventId(int sequence) {
            return (isParked() ? new Queue(channel, tenant, 'e') : this).rowId(sequence);
        }
    }

    private final DataSource owner;
    private final Schema schema;
    private long position;

    FilterFixture(DataSource owner, Schema schema) {
        this.owner = owner;
        this.schema = schema;
    }

    /** Reads four groups of letters, for orders of acme, orders of globex, payments of acme and payments of globex. A dash is none. */
    static List<Queue> queues(String letters) {
        String[] groups = letters.strip().split(" +", -1);
        if (groups.length != 4) {
            throw new IllegalArgumentException("Not four groups: " + letters);
        }
        List<Queue> queues = new ArrayList<>();
        for (int group = 0; group < 4; group++) {
            for (char letter : groups[group].replace("-", "").toCharArray()) {
                queues.add(new Queue(CHANNELS.get(group / 2), TENANTS.get(group % 2), letter));
            }
        }
        return queues;
    }

    /** Replaces all rows. */
    void fill() throws SQLException {
        try (Connection connection = owner.getConnection()) {
            connection.setAutoCommit(false);
            Sql sql = sql(connection);
            for (String table : EVENT_TABLES) {
                sql.update("DELETE FROM outbox_" + table);
            }
            for (String table : List.of("blocked", "audit", "shard", "channel", "consumer", "subscription")) {
                sql.update("DELETE FROM outbox_" + table);
            }
            for (String channel : CHANNELS) {
                register(sql, channel);
            }
            for (Queue queue : queues("eBSbs eBSbs eBSbs eBSbs")) {
                fill(sql, queue);
            }
            connection.commit();
            connection.setAutoCommit(true);
        }
    }

    /** Adds a fourth event to each blocked queue, which a relay will move behind the block. Globex's events occur on its day. */
    void addPending() throws SQLException {
        try (Connection connection = owner.getConnection()) {
            Sql sql = sql(connection);
            for (Queue queue : queues("BSbs BSbs BSbs BSbs")) {
                insert(sql, "event", queue, 4, "format", 1);
            }
            for (String table : EVENT_TABLES) {
                sql.update(
                        "UPDATE outbox_" + table + " SET occurred_at = ? WHERE aggregateid LIKE 'globex/%'",
                        MARCH_1.plus(Duration.ofDays(1)));
            }
            sql.update("UPDATE outbox_shard SET blocked = 1");
        }
    }

    /** Lets the quarantined events wait for a retry in an hour instead. */
    void backOff() throws SQLException {
        try (Connection connection = owner.getConnection()) {
            Sql sql = sql(connection);
            String columns = Schema.EVENT_COLUMNS + ", attempts, error_kind, error, failed_consumer";
            sql.update("INSERT INTO outbox_waiting (" + columns + ", reason) SELECT " + columns
                    + ", 'retry' FROM outbox_quarantine");
            sql.update(
                    "UPDATE outbox_waiting SET available_at = ? WHERE reason = 'retry'",
                    sql.now().plus(Duration.ofHours(1)));
            sql.update("DELETE FROM outbox_quarantine");
        }
    }

    BusyRelay startRelay() {
        return new BusyRelay(
                new JdbcOutboxStore(owner, schema, 1, true),
                queues("eBS - eBS -").stream()
                        .map(queue -> queue.key().channel())
                        .toList());
    }

    private static void register(Sql sql, String channel) throws SQLException {
        for (String name : List.of(channel, channel + "@billing", channel + "@shipping")) {
            sql.update("INSERT INTO outbox_channel (channel, shards) VALUES (?, 1)", name);
            sql.update("INSERT INTO outbox_shard (channel, shard) VALUES (?, 0)", name);
        }
        for (String consumer : CONSUMERS) {
            sql.update(
                    "INSERT INTO outbox_consumer (channel, consumer, idempotent, seen_at) VALUES (?, ?, TRUE, CURRENT_TIMESTAMP)",
                    channel,
                    consumer);
            sql.update(
                    "INSERT INTO outbox_subscription (channel, consumer, is_local, parks, seen_at) VALUES (?, ?, TRUE, TRUE, CURRENT_TIMESTAMP)",
                    channel,
                    consumer);
        }
    }

    private void fill(Sql sql, Queue queue) throws SQLException {
        Instant at = MARCH_1.plus(Duration.ofHours(queue.tenant().equals("acme") ? 12 : 36));
        insert(sql, "published", queue, 1, "published_at", at);
        if (queue.letter() == 'e') {
            return;
        }
        String kind = queue.consumer().equals("billing") ? "Timeout" : "Invalid";
        insert(
                sql,
                "quarantine",
                queue,
                2,
                "quarantined_at, attempts, error_kind, error, failed_consumer",
                at,
                5,
                kind,
                "It failed.",
                queue.consumer());
        insert(sql, "waiting", queue, 3, "reason", "blocked");
        AggregateKey key = queue.key();
        sql.update(
                "INSERT INTO outbox_blocked (channel, aggregatetype, aggregateid, shard, event_id, sequence, previous_sequence,"
                        + " held, since) VALUES (?, ?, ?, 0, ?, 2, 1, TRUE, ?)",
                key.channel(),
                key.type(),
                key.id(),
                queue.rowId(2),
                at);
    }

    private void insert(Sql sql, String table, Queue queue, int sequence, String columns, Object... values)
            throws SQLException {
        AggregateKey key = queue.key();
        Map<String, String> headers =
                new TreeMap<>(Map.of("outbox_extensions", "outboxtenant", "outboxtenant", queue.tenant()));
        if (queue.isParked()) {
            headers.put("ce.id", queue.eventId(sequence).toString());
            headers.put("outbox.method", "on");
        }
        String type = key.id().endsWith("42") ? "placed" : "paid";
        List<@Nullable Object> all = new ArrayList<>(Arrays.asList(
                key.channel(),
                key.type(),
                key.id(),
                queue.rowId(sequence),
                sequence,
                ++position,
                type,
                Headers.toColumn(headers),
                MARCH_1));
        all.addAll(List.of(values));
        sql.update(
                "INSERT INTO outbox_" + table
                        + " (shard, schema_version, content_type, channel, aggregatetype, aggregateid, id,"
                        + " sequence, position, type, headers, occurred_at, " + columns
                        + ") VALUES (0, 1, 'text/plain', "
                        + Sql.repeat("?", all.size()) + ")",
                all.toArray());
    }

    /** The rows and the block of each queue, each with its table, its id and its content type. */
    Map<AggregateKey, Set<String>> snapshot() throws SQLException {
        List<String> selects = new ArrayList<>();
        for (String table : EVENT_TABLES) {
            selects.add("SELECT channel, aggregatetype, aggregateid, id, '" + table
                    + "' AS place, content_type AS detail FROM outbox_" + table);
        }
        selects.add("SELECT channel, aggregatetype, aggregateid, event_id AS id, 'blocked' AS place,"
                + " CASE WHEN held = TRUE THEN 'held' ELSE 'skipped' END AS detail FROM outbox_blocked");
        Map<AggregateKey, Set<String>> rows = new HashMap<>();
        try (Connection connection = owner.getConnection()) {
            Sql sql = sql(connection);
            for (String select : selects) {
                sql.forEach(
                        row -> rows.computeIfAbsent(
                                        new AggregateKey(row.getString(1), row.getString(2), row.getString(3)),
                                        key -> new TreeSet<>())
                                .add(row.getString("place") + " " + sql.uuid(row, "id") + " "
                                        + row.getString("detail")),
                        select);
            }
        }
        return rows;
    }

    /** The queues that differ from an earlier snapshot. */
    List<AggregateKey> changedSince(Map<AggregateKey, Set<String>> before) throws SQLException {
        Map<AggregateKey, Set<String>> after = snapshot();
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(before.get(key), after.get(key)))
                .toList();
    }

    private Sql sql(Connection connection) {
        return schema.context().on(connection);
    }
}
