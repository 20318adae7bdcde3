package org.eeoutbox.bench.kit;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs transactions at a steady rate and notes when each had committed. */
public final class Pacer {

    private static final int THREADS = 8;
    private static final int AGGREGATES = 1_000;

    private Pacer() {}

    /**
     * What is to be published.
     *
     * @param aggregate the id of the event's aggregate
     * @param number by which a consumer recognises it
     */
    public record Event(String aggregate, int number) {

        /**
         * The event's content, for writers that do not serialise it themselves.
         *
         * @return JSON
         */
        public String payload() {
            return Payloads.json(aggregate, number);
        }
    }

    /** Stores events in one transaction. */
    public interface Transaction {

        /**
         * Returns when it has committed.
         *
         * @param events of as many aggregates
         * @throws Exception if anything fails
         */
        void run(List<Event> events) throws Exception;
    }

    /**
     * What is written.
     *
     * @param first the number of the first event
     * @param events how many events
     * @param perSecond how many of them are due each second
     * @param together how many of them one transaction has
     */
    public record Pace(int first, int events, int perSecond, int together) {}

    /**
     * Runs transactions in eight threads. When the database is slower than the rate, later ones start late.
     *
     * @param threads makes the threads
     * @param pace what is written, and how fast
     * @param transaction what to do
     * @return a line per event, in their order: the microseconds since 1970 at which it had committed.
     * @throws ExecutionException if a transaction fails
     * @throws InterruptedException if interrupted
     */
    public static String run(ThreadFactory threads, Pace pace, Transaction transaction)
            throws ExecutionException, InterruptedException {
        long[] committed = new long[pace.events()];
        AtomicInteger next = new AtomicInteger();
        long begin = System.nanoTime();
        Callable<Void> loop = () -> {
            int step = pace.together();
            for (int i = next.getAndAdd(step); i < committed.length; i = next.getAndAdd(step)) {
                awaitNanos(begin + i * 1_000_000_000L / pace.perSecond());
                int end = Math.min(i + step, committed.length);
                transaction.run(IntStream.range(pace.first() + i, pace.first() + end)
                        .mapToObj(number -> new Event("order-" + number % AGGREGATES, number))
                        .toList());
                Arrays.fill(committed, i, end, ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()));
            }
            return null;
        };
        ExecutorService executor = Executors.newFixedThreadPool(THREADS, threads);
        try {
            for (Future<Void> result : executor.invokeAll(
                    IntStream.range(0, THREADS).mapToObj(i -> loop).toList())) {
                result.get();
            }
        } finally {
            executor.shutdown();
        }
        return Arrays.stream(committed).mapToObj(Long::toString).collect(Collectors.joining("\n"));
    }

    private static void awaitNanos(long time) {
        for (long left = time - System.nanoTime(); left > 0; left = time - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }
}
