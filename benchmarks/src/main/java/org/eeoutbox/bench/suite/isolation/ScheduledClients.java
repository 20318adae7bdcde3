package org.eeoutbox.bench.suite.isolation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Clients that take turns to make requests on a fixed schedule. A request's latency counts from when it was due, so a stall counts
 * for all the requests that it delays, and not only for the one of each client that meets it.
 */
@NullMarked
final class ScheduledClients {

    /** The latencies in milliseconds, and how many requests have failed. */
    record Latencies(double p99, double max, int failed) {}

    private final long start = System.nanoTime();
    private final long interval;
    private final long[] latencies;
    private final AtomicInteger failed = new AtomicInteger();
    private final List<CompletableFuture<Void>> clients = new ArrayList<>();

    /**
     * Starts the clients, and returns at once.
     *
     * @param request gets its number, whose remainder is the client's; fails with an {@link IllegalStateException}
     */
    ScheduledClients(int count, int perSecond, Duration duration, IntConsumer request) {
        interval = 1_000_000_000L / perSecond;
        latencies = new long[(int) (duration.toNanos() / interval)];
        long end = start + duration.toNanos();
        for (int i = 0; i < count; i++) {
            int first = i;
            clients.add(CompletableFuture.runAsync(
                    () -> run(first, count, end, request), client -> new Thread(client).start()));
        }
    }

    private void run(int first, int step, long end, IntConsumer request) {
        for (int i = first; i < latencies.length; i += step) {
            long due = start + i * interval;
            if (System.nanoTime() - end > 0) {
                // It is not made any more, and counts with the time that it has waited.
                latencies[i] = end - due;
                continue;
            }
            while (System.nanoTime() - due < 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            try {
                request.accept(i);
            } catch (IllegalStateException e) {
                failed.incrementAndGet();
            }
            latencies[i] = System.nanoTime() - due;
        }
    }

    /** Waits for the last responses. */
    Latencies join() {
        clients.forEach(CompletableFuture::join);
        long[] sorted = Arrays.stream(latencies).sorted().toArray();
        return new Latencies(sorted[sorted.length * 99 / 100] / 1e6, sorted[sorted.length - 1] / 1e6, failed.get());
    }
}
