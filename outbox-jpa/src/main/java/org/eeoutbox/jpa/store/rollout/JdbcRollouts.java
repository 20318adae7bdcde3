package org.eeoutbox.jpa.store.rollout;

import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.Rollouts;
import org.eeoutbox.internal.consumer.Rollouts.Events;
import org.eeoutbox.internal.consumer.Rollouts.Interest;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.schema.Migrations;
import org.eeoutbox.jpa.store.copies.ConsumerTable;
import org.eeoutbox.operations.ConsumerGap;
import org.jspecify.annotations.Nullable;

/**
 * The node that lacks a consumer records the gap, since only it knows what it has delivered. It does so only for the consumers of nodes
 * that have started after it, so a release that removes a consumer reports nothing.
 *
 * @param history whether the application keeps published events
 * @param hasListedStores whether it has further stores, each with a history of its own
 * @param rejectsLate whether a consumer rejects an event that comes after a later one
 */
public record JdbcRollouts(
        SqlRunner runner, boolean history, BooleanSupplier hasListedStores, Predicate<String> rejectsLate)
        implements Rollouts {

    /** Two nodes lock their rows in the same order. */
    private static final Comparator<Interest> ORDER = Comparator.comparing(Interest::consumer)
            .thenComparing(each -> each.events().channel())
            .thenComparing(each -> each.events().type());

    @Override
    public @Nullable Instant announce(List<Interest> own, @Nullable Instant started, long startNanos) {
        List<Interest> sorted = own.stream()
                .filter(each -> each.consumer().length() <= ConsumerTable.MAX_NAME)
                .sorted(ORDER)
                .toList();
        try {
            if (!runner.read(sql -> Migrations.has(sql, RolloutTable.SCHEMA_VERSION))) {
                return null;
            }
            return runner.commit(sql -> {
                Instant start = started != null
                        ? started
                        : sql.now().minusNanos(System.nanoTime() - startNanos).truncatedTo(ChronoUnit.MILLIS);
                RolloutTable table = new RolloutTable(sql);
                for (Interest each : sorted) {
                    table.announce(each, remedy(each, own), start);
                }
                table.forgetOldGaps(start);
                return start;
            });
        } catch (SQLException e) {
            throw new OutboxStoreException("The node could not record its consumers" + SqlErrors.describe(e), e);
        }
    }

    private Remedy remedy(Interest missing, List<Interest> all) {
        if (!history) {
            return Remedy.NO_HISTORY;
        }
        if (!missing.ignoresDuplicates()) {
            return Remedy.REPROCESS;
        }
        if (all.stream().anyMatch(each -> overlap(each.events(), missing.events()) && !each.ignoresDuplicates())) {
            return Remedy.OTHERS_REPEAT;
        }
        if (rejectsLate.test(missing.consumer())) {
            return Remedy.RELAX_ORDER;
        }
        return hasListedStores.getAsBoolean() ? Remedy.REPLAY_IN_EACH_STORE : Remedy.REPLAY;
    }

    @Override
    public List<ConsumerGap> compare(List<Interest> own, Instant started, Map<Events, Long> delivered) {
        try {
            List<RolloutRow> rows = runner.read(sql -> new RolloutTable(sql).newerOrMissed(started));
            if (rows.stream()
                    .allMatch(row -> row.missedUntil() == null
                            && lastMissed(row, own, delivered).isEmpty())) {
                return List.of();
            }
            return runner.commit(sql -> record(sql, rows, own, started, delivered));
        } catch (SQLException e) {
            throw new OutboxStoreException("The node could not compare its consumers" + SqlErrors.describe(e), e);
        }
    }

    private static List<ConsumerGap> record(
            Sql sql, List<RolloutRow> rows, List<Interest> own, Instant started, Map<Events, Long> delivered)
            throws SQLException {
        RolloutTable table = new RolloutTable(sql);
        long nanos = System.nanoTime();
        Instant now = sql.now();
        for (RolloutRow row : rows) {
            Optional<Long> last = lastMissed(row, own, delivered);
            boolean newer = row.startedAt().isAfter(started);
            // An old node that restarts during the release continues the gap.
            if (last.isPresent() && row.isRunning(now) && (newer || row.hasGap(now))) {
                table.missed(row, now.minusNanos(nanos - last.get()), newer ? replacedBy(row, rows, own) : null);
            }
        }
        return table.gaps(now);
    }

    /** When this node has last delivered one of a row's events without calling that row's consumer. */
    private static Optional<Long> lastMissed(RolloutRow row, List<Interest> own, Map<Events, Long> delivered) {
        return delivered.entrySet().stream()
                .filter(last -> row.events().include(last.getKey()))
                .filter(last -> own.stream()
                        .noneMatch(each -> each.consumer().equals(row.consumer())
                                && each.events().include(last.getKey())))
                .map(Map.Entry::getValue)
                .max(Comparator.naturalOrder());
    }

    /** A consumer that has got the events here, and would not on the newer node. The row's consumer may be its new name. */
    private static @Nullable String replacedBy(RolloutRow added, List<RolloutRow> rows, List<Interest> own) {
        Set<String> kept = rows.stream()
                .filter(row -> overlap(row.events(), added.events())
                        && !row.startedAt().isBefore(added.startedAt()))
                .map(RolloutRow::consumer)
                .collect(Collectors.toSet());
        return own.stream()
                .filter(each -> overlap(each.events(), added.events()) && !kept.contains(each.consumer()))
                .map(Interest::consumer)
                .findFirst()
                .orElse(null);
    }

    private static boolean overlap(Events one, Events other) {
        return one.include(other) || other.include(one);
    }
}
