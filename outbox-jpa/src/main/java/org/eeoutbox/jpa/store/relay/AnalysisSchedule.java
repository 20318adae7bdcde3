package org.eeoutbox.jpa.store.relay;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Decides when a table that has outgrown its statistics is analyzed: at once, and then only after a pause. The pause doubles, up to
 * an hour, for as long as every poll still names the table. That covers an analysis that fails, is skipped or changes nothing.
 * Only a poll makes a table due, so that no analysis opens the pool of an idle store. Thread-safe.
 */
@NullMarked
final class AnalysisSchedule {

    private static final long MIN_PAUSE_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long MAX_FIRST_PAUSE_NANOS = Duration.ofMinutes(1).toNanos();
    private static final long MAX_PAUSE_NANOS = Duration.ofHours(1).toNanos();

    /** The first pause is this many times as long as the analysis, which is slow for a bloated table. */
    private static final int PAUSE_FACTOR = 20;

    /** A table's last analysis. It has helped if a poll has not named the table since. */
    private record Attempt(long endedAt, long firstPause, long pause, boolean helped) {

        Attempt asHelpful() {
            return new Attempt(endedAt, firstPause, firstPause, true);
        }
    }

    private final LongSupplier nanoClock;
    private final Map<String, Attempt> attempts = new HashMap<>();
    private List<String> due = List.of();

    AnalysisSchedule(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    synchronized void polled(Set<String> outgrown) {
        attempts.replaceAll((table, last) -> outgrown.contains(table) ? last : last.asHelpful());
        due = outgrown.stream().filter(this::hasPaused).sorted().toList();
    }

    private boolean hasPaused(String table) {
        Attempt last = attempts.get(table);
        return last == null || nanoClock.getAsLong() - last.endedAt() >= last.pause();
    }

    synchronized boolean isDue() {
        return !due.isEmpty();
    }

    /** Analyzes the due tables one by one, until the thread is interrupted. To be called by one thread at a time. */
    void runDue(Consumer<String> analysis) {
        for (String table : dueTables()) {
            if (Thread.currentThread().isInterrupted()) {
                return;
            }
            long begin = nanoClock.getAsLong();
            try {
                analysis.accept(table);
            } finally {
                ended(table, begin);
            }
        }
    }

    private synchronized List<String> dueTables() {
        return due;
    }

    private synchronized void ended(String table, long begin) {
        long now = nanoClock.getAsLong();
        long first = Math.min(Math.max(MIN_PAUSE_NANOS, PAUSE_FACTOR * (now - begin)), MAX_FIRST_PAUSE_NANOS);
        Attempt last = attempts.get(table);
        long pause = last == null || last.helped() ? first : Math.min(2 * last.pause(), MAX_PAUSE_NANOS);
        attempts.put(table, new Attempt(now, first, Math.max(first, pause), false));
        due = due.stream().filter(other -> !other.equals(table)).toList();
    }
}
