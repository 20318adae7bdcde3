package org.eeoutbox.jpa.store.presence;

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
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.store.rollout.CatchUpSupport;
import org.eeoutbox.spi.OutboxStore.ServedConsumer;

/**
 * Keeps a relay's consumers in outbox_consumer. A recent row there is an operator's evidence that somebody will carry out a
 * request to reprocess an event. Thread-safe.
 */
public final class ConsumerTable {

    private static final System.Logger LOG = Log.named("org.eeoutbox.store");

    /** The delay before a failed renewal is retried. Privileges may be granted while the relay runs. */
    private static final Duration RETRY = Duration.ofMinutes(1);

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
                .filter(each -> each.name().length() <= DescribedConsumer.MAX_NAME)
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
    public void renewIfDue(SqlRunner relay) {
        long now = clock.getAsLong();
        if (own.isEmpty() || now - dueAt < 0) {
            return;
        }
        dueAt = now + RETRY.toNanos();
        try {
            relay.commit(this::write);
            dueAt = now + Liveness.CONSUMER_RENEWAL.toNanos();
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.DEBUG, "Could not record this application's consumers.", e);
        }
    }

    /** Inserts or updates the row of each consumer.  */
    private boolean write(Sql sql) throws SQLException {
        String update = "UPDATE outbox_consumer SET idempotent = ?, seen_at = CURRENT_TIMESTAMP"
                + " WHERE channel = ? AND consumer = ?";
        String insert = "INSERT INTO outbox_consumer (idempotent, channel, consumer, seen_at)"
                + " VALUES (?, ?, ?, CURRENT_TIMESTAMP)";
        String withTypes =
                "UPDATE outbox_consumer SET types = ?, types_seen_at = seen_at WHERE channel = ? AND consumer = ?";
        for (ServedConsumer each : own) {
            if (each.idempotent()) {
                CatchUpSupport.renew(
                        sql, each, types.getOrDefault(each, Set.of()), namesWithoutInbox.getOrDefault(each, Set.of()));
            }
            if (sql.update(update, each.idempotent(), each.channel(), each.name()) == 0) {
                sql.update(insert, each.idempotent(), each.channel(), each.name());
            }
            Set<String> taken = types.get(each);
            if (taken != null) {
                sql.update(withTypes, String.join("\n", new TreeSet<>(taken)), each.channel(), each.name());
            }
        }
        return true;
    }
}
