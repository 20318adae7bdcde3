package org.eeoutbox.jpa.store.copies;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.schema.Migrations;
import org.eeoutbox.spi.OutboxStore.ServedConsumer;

/**
 * Keeps a relay's consumers in outbox_consumer. A recent row there is an operator's evidence that somebody will carry out a
 * request to reprocess an event. Thread-safe.
 */
public final class ConsumerTable {

    public static final int SCHEMA_VERSION = 6;

    /** The schema version that added the event types to outbox_consumer. */
    public static final int TYPES_VERSION = 7;

    /**
     * How long a consumer counts as running after its row was renewed. Allows for a renewal that is ten minutes late,
     * since an idle store may be polled that rarely.
     */
    public static final Duration VALIDITY = Duration.ofMinutes(30);

    public static final int MAX_NAME = 255;

    private static final System.Logger LOG = Log.named("org.eeoutbox.store");
    private static final Duration RENEWAL = Duration.ofMinutes(10);

    /**
     * The delay before a failed renewal is retried. The tables may be migrated, or privileges granted, while the relay
     * runs.
     */
    private static final Duration RETRY = Duration.ofMinutes(1);

    /** Work that precedes the renewal of an idempotent consumer's row, in the same transaction. */
    public interface BeforeRenewal {
        /** The types are empty if the consumer takes any. */
        void run(Sql sql, ServedConsumer consumer, Set<String> types, Set<String> namesWithoutInbox)
                throws SQLException;
    }

    private final LongSupplier clock;
    private volatile List<ServedConsumer> own = List.of();
    private volatile Map<ServedConsumer, Set<String>> types = Map.of();
    private volatile Map<ServedConsumer, Set<String>> namesWithoutInbox = Map.of();
    private volatile long dueAt;

    public ConsumerTable(LongSupplier nanoClock) {
        this.clock = nanoClock;
        this.dueAt = nanoClock.getAsLong();
    }

    /** Sets the consumers that this relay records. Sorts them, so that two nodes lock their rows in the same order. */
    public void offer(Collection<ServedConsumer> consumers) {
        own = consumers.stream()
                .filter(each -> each.name().length() <= MAX_NAME)
                .sorted(Comparator.comparing(ServedConsumer::channel).thenComparing(ServedConsumer::name))
                .toList();
    }

    public void offerTypes(Map<ServedConsumer, Set<String>> taken) {
        types = Map.copyOf(taken);
    }

    public void offerNamesWithoutInbox(Map<ServedConsumer, Set<String>> names) {
        namesWithoutInbox = Map.copyOf(names);
    }

    /**
     * Returns the parking channels of this relay's consumers, which contain their parked events and requests to
     * reprocess.
     */
    public Set<String> channels() {
        return own.stream()
                .map(each -> Parking.channel(each.channel(), each.name()))
                .collect(Collectors.toSet());
    }

    /**
     * Renews the rows of this relay's consumers when that is due. A failure is only logged: delivery continues, and an
     * operator's request to reprocess is refused with the possible causes.
     */
    public void renewIfDue(SqlRunner relay, BeforeRenewal before) {
        long now = clock.getAsLong();
        if (own.isEmpty() || now - dueAt < 0) {
            return;
        }
        dueAt = now + RETRY.toNanos();
        try {
            if (relay.commit(sql -> write(sql, before))) {
                dueAt = now + RENEWAL.toNanos();
            }
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.DEBUG, "Could not record this application's consumers.", e);
        }
    }

    /** Inserts or updates the row of each consumer. Returns false if the schema is too old to have outbox_consumer. */
    private boolean write(Sql sql, BeforeRenewal before) throws SQLException {
        if (!Migrations.has(sql, SCHEMA_VERSION)) {
            return false;
        }
        String update = "UPDATE outbox_consumer SET idempotent = ?, seen_at = CURRENT_TIMESTAMP"
                + " WHERE channel = ? AND consumer = ?";
        String insert = "INSERT INTO outbox_consumer (idempotent, channel, consumer, seen_at)"
                + " VALUES (?, ?, ?, CURRENT_TIMESTAMP)";
        String withTypes =
                "UPDATE outbox_consumer SET types = ?, types_seen_at = seen_at WHERE channel = ? AND consumer = ?";
        boolean hasTypes = Migrations.has(sql, TYPES_VERSION);
        for (ServedConsumer each : own) {
            if (each.idempotent()) {
                before.run(
                        sql, each, types.getOrDefault(each, Set.of()), namesWithoutInbox.getOrDefault(each, Set.of()));
            }
            if (sql.update(update, each.idempotent(), each.channel(), each.name()) == 0) {
                sql.update(insert, each.idempotent(), each.channel(), each.name());
            }
            Set<String> taken = types.get(each);
            if (hasTypes && taken != null) {
                sql.update(withTypes, String.join("\n", new TreeSet<>(taken)), each.channel(), each.name());
            }
        }
        return true;
    }

    /** The consumers of all applications that have run lately. The tables must be of version 6. */
    public static List<ServedConsumer> running(Sql sql) throws SQLException {
        return sql.list(
                row -> new ServedConsumer(
                        row.getString("channel"), row.getString("consumer"), row.getBoolean("idempotent")),
                "SELECT channel, consumer, idempotent FROM outbox_consumer WHERE seen_at > ? ORDER BY channel, consumer",
                sql.now().minus(VALIDITY));
    }
}
