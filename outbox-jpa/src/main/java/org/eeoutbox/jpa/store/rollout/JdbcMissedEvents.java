package org.eeoutbox.jpa.store.rollout;

import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.eeoutbox.internal.consumer.MissedEvents;
import org.eeoutbox.internal.consumer.MissedEvents.Events;
import org.eeoutbox.internal.consumer.MissedEvents.Interest;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.jspecify.annotations.Nullable;

/**
 * Records the events that a new consumer misses during a rolling deployment. The node that lacks the consumer records
 * the gap, since only that node knows what it has delivered. It considers only the consumers of nodes that started
 * after it, so a release that removes a consumer reports nothing.
 *
 * @param history whether the application keeps published events
 * @param hasListedStores whether the application has further stores, each with a history of its own
 * @param rejectsLate whether a consumer rejects an event that comes after a later one
 */
public record JdbcMissedEvents(
        SqlRunner runner, boolean history, BooleanSupplier hasListedStores, Predicate<String> rejectsLate)
        implements MissedEvents {

    private static final int MAX_CHANNEL = 100;

    /** Sorts consumers, so that all nodes lock their rows in the same order. */
    private static final Comparator<Interest> ORDER = Comparator.comparing(Interest::consumer)
            .thenComparing(each -> each.events().channel())
            .thenComparing(each -> each.events().type());

    private static final Comparator<RolloutRow> ROW_ORDER = Comparator.comparing(RolloutRow::consumer)
            .thenComparing(row -> row.events().channel())
            .thenComparing(row -> row.events().type());

    @Override
    public Instant announce(List<Interest> own, @Nullable Instant started, long startNanos) {
        return runner.commit("The node could not record its consumers", sql -> {
            Instant start = started != null
                    ? started
                    : sql.now().minusNanos(System.nanoTime() - startNanos).truncatedTo(ChronoUnit.MILLIS);
            RolloutTable table = new RolloutTable(sql);
            List<RolloutRow> rows = table.recent(start);
            for (Interest each : storable(own)) {
                table.announce(each, remedy(each, rows, start), start);
            }
            table.forgetOldGaps(start);
            return start;
        });
    }

    private static List<Interest> storable(List<Interest> own) {
        return own.stream()
                .filter(each -> each.consumer().length() <= DescribedConsumer.MAX_NAME
                        && each.events().channel().length() <= MAX_CHANNEL
                        && each.events().type().length() <= MAX_TYPE)
                .sorted(ORDER)
                .toList();
    }

    /**
     * Chooses how a consumer can get its missed events, considering its earlier deployments. A stored remedy without a
     * command is kept, since a later release cannot make a catch-up safe for events that were delivered before it.
     */
    private Remedy remedy(Interest missing, List<RolloutRow> rows, Instant start) {
        if (rows.stream()
                .anyMatch(row -> missing.namesWithoutInbox().contains(row.consumer())
                        && overlap(row.events(), missing.events()))) {
            return Remedy.GAINED_INBOX;
        }
        for (RolloutRow row : rows) {
            if (row.isOf(missing)
                    && row.isContinuedAt(start)
                    && !row.remedy().hasCommand
                    && row.remedy() != Remedy.UNKNOWN) {
                return row.remedy();
            }
        }
        return remedy(missing);
    }

    private Remedy remedy(Interest missing) {
        if (missing.transport() == Transport.BROKER) {
            return Remedy.BROKER;
        }
        if (!history) {
            return Remedy.NO_HISTORY;
        }
        if (!missing.ignoresDuplicates()) {
            return Remedy.REPROCESS;
        }
        if (rejectsLate.test(missing.consumer())) {
            return Remedy.RELAX_ORDER_FIRST;
        }
        return hasListedStores.getAsBoolean() ? Remedy.CATCH_UP_IN_EACH_STORE : Remedy.CATCH_UP;
    }

    @Override
    public List<Gap> compare(List<Interest> own, Instant started, Map<Delivered, Long> delivered) {
        List<RolloutRow> rows =
                runner.read("The node could not compare its consumers", sql -> new RolloutTable(sql).recent(started));
        if (rows.stream()
                .noneMatch(row -> row.isReported()
                        || isWithdrawn(row, own)
                        || (isExpected(row, rows, own, started)
                                && lastMissed(row, own, delivered).isPresent()))) {
            return List.of();
        }
        return runner.commit(
                "The node could not compare its consumers", sql -> record(sql, rows, own, started, delivered));
    }

    @Override
    public void withdraw(List<Interest> own) {
        runner.commit("The node could not record its stop", sql -> {
            Instant expired = sql.now().minus(Liveness.CONSUMER_VALIDITY);
            for (Interest each : storable(own)) {
                new RolloutTable(sql).seen(each.events(), each.consumer(), expired);
            }
            return true;
        });
    }

    private static List<Gap> record(
            Sql sql, List<RolloutRow> rows, List<Interest> own, Instant started, Map<Delivered, Long> delivered)
            throws SQLException {
        RolloutTable table = new RolloutTable(sql);
        long nanos = System.nanoTime();
        Instant now = sql.now();
        for (RolloutRow row : rows.stream().sorted(ROW_ORDER).toList()) {
            Optional<Long> last = lastMissed(row, own, delivered);
            if (isWithdrawn(row, own)) {
                table.seen(row.events(), row.consumer(), now);
            } else if (last.isPresent() && isExpected(row, rows, own, started)) {
                boolean newer = row.startedAt().isAfter(started);
                table.missed(row, now.minusNanos(nanos - last.get()), newer ? replacedBy(row, rows, own) : null);
            }
        }
        return table.reported();
    }

    /**
     * Whether a row shows one of this node's consumers as stopped, which happens when another node with that consumer
     * shuts down.
     */
    private static boolean isWithdrawn(RolloutRow row, List<Interest> own) {
        return !row.isRunning() && own.stream().anyMatch(row::isOf);
    }

    /**
     * Whether a row's consumer should get the events that this node delivers. That is so if the consumer's node is
     * newer, or if a gap is already open, as when an old node restarts during a rolling deployment.
     */
    private static boolean isExpected(RolloutRow row, List<RolloutRow> rows, List<Interest> own, Instant started) {
        return row.isRunning() && (row.startedAt().isAfter(started) || row.hasGap()) && sharesEvents(row, rows, own);
    }

    /**
     * Whether a row's consumer reads the same events as this node. Another application may read a broker's channel of
     * the same name in its own consumer group. So a row of such a channel counts only if its node, identified by its
     * start time, also has one of this node's consumers there.
     */
    private static boolean sharesEvents(RolloutRow row, List<RolloutRow> rows, List<Interest> own) {
        String channel = row.events().channel();
        List<Interest> here = own.stream()
                .filter(each -> each.events().channel().equals(channel))
                .toList();
        if (here.stream().allMatch(each -> each.transport() == Transport.LOCAL)) {
            return row.remedy() != Remedy.BROKER;
        }
        return rows.stream()
                .filter(other -> other.events().channel().equals(channel)
                        && other.startedAt().equals(row.startedAt()))
                .anyMatch(other -> here.stream().anyMatch(other::mayBeSameConsumer));
    }

    /**
     * Returns the {@link System#nanoTime} at which this node last delivered an event that the row's consumer has
     * missed.
     */
    private static Optional<Long> lastMissed(RolloutRow row, List<Interest> own, Map<Delivered, Long> delivered) {
        return delivered.entrySet().stream()
                .filter(last -> row.events().include(last.getKey().events()))
                .filter(last -> !last.getKey().satisfied().contains(row.consumer()))
                .filter(last -> own.stream()
                        .noneMatch(each -> (each.consumer().equals(row.consumer())
                                        || each.namesWithoutInbox().contains(row.consumer()))
                                && each.events().include(last.getKey().events())))
                .map(Map.Entry::getValue)
                .max(Comparator.naturalOrder());
    }

    /**
     * Returns a consumer of the same events that this node has and the newer node lacks, or null. The added consumer
     * may be that consumer under a new name.
     */
    private static @Nullable String replacedBy(RolloutRow added, List<RolloutRow> rows, List<Interest> own) {
        List<RolloutRow> kept = rows.stream()
                .filter(row -> overlap(row.events(), added.events())
                        && !row.startedAt().isBefore(added.startedAt()))
                .filter(row -> added.remedy() != Remedy.GAINED_INBOX || row.remedy() != Remedy.GAINED_INBOX)
                .toList();
        return own.stream()
                .filter(each -> overlap(each.events(), added.events())
                        && kept.stream().noneMatch(row -> row.mayBeSameConsumer(each)))
                .map(Interest::consumer)
                .findFirst()
                .orElse(null);
    }

    private static boolean overlap(Events one, Events other) {
        return one.include(other) || other.include(one);
    }
}
