package org.eeoutbox.relay.stores;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eeoutbox.internal.relay.TableAnalysis;
import org.eeoutbox.spi.OutboxStore;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the stores' {@linkplain TableAnalysis analyses} in the background. A node runs one at a time, because its stores may share a
 * pool. A slow one no longer counts, since its store may hang. Thread-safe.
 */
@NullMarked
final class AnalysisRuns {

    private static final Duration SLOW = Duration.ofSeconds(10);

    private final StoreRuntime runtime;
    private final Map<TableAnalysis, BackgroundTask> running = new HashMap<>();
    private boolean closed;

    AnalysisRuns(StoreRuntime runtime) {
        this.runtime = runtime;
    }

    /** Neither blocks nor throws. An analysis that cannot start now stays due. */
    synchronized void startIfDue(OutboxStore store) {
        if (closed || !(store instanceof TableAnalysis tables) || !tables.isAnalysisDue()) {
            return;
        }
        running.values().removeIf(task -> !task.isRunning());
        long now = runtime.now();
        if (running.containsKey(tables) || running.values().stream().anyMatch(task -> task.isYoungerThan(SLOW, now))) {
            return;
        }
        try {
            running.put(tables, BackgroundTask.start(runtime, tables::analyze, () -> {}));
        } catch (RuntimeException e) {
            // A stopping server creates no threads.
        }
    }

    /** Starts no more, and returns those that may still run. */
    synchronized List<BackgroundTask> close() {
        closed = true;
        return List.copyOf(running.values());
    }
}
