package org.eeoutbox.relay.delivery.schedule;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

/**
 * Counts the free connections of a pool by taking them for a moment, since Jakarta EE has no way to ask. It sends no statement.
 * Used by one thread at a time.
 *
 * <p>Each connection has a thread of its own. A request to an empty pool blocks, and the connections that were found must not stay
 * taken meanwhile. Open Liberty also gets them back only when their thread ends.
 */
public final class PoolMeter {

    /** If no connection comes for so long, the pool counts as empty. The application may be waiting meanwhile. */
    private static final long GAP_MILLIS = 50;

    private static final long THREAD_START_MILLIS = 5_000;

    private enum Step {
        ASKED,
        GOT,
        FAILED
    }

    private final Consumer<Runnable> pool;
    private final ThreadFactory threads;
    private CountDownLatch ended = new CountDownLatch(0);

    /** The pool runs an action while it holds a connection, and throws if it gets none. */
    public PoolMeter(Consumer<Runnable> pool, ThreadFactory threads) {
        this.pool = pool;
        this.threads = threads;
    }

    /** How many of the wanted connections are free. A database that refuses them all has no pool to protect, so all count then. */
    int count(int wanted) {
        CountDownLatch release = new CountDownLatch(1);
        try {
            // Requests of the last count may still be waiting for the pool.
            return ended.await(GAP_MILLIS, MILLISECONDS) ? await(request(wanted, release), wanted) : 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 0;
        } finally {
            release.countDown();
        }
    }

    private BlockingQueue<Step> request(int wanted, CountDownLatch release) {
        BlockingQueue<Step> steps = new LinkedBlockingQueue<>();
        CountDownLatch requests = new CountDownLatch(wanted);
        ended = requests;
        for (int i = 0; i < wanted; i++) {
            try {
                threads.newThread(() -> hold(steps, release, requests)).start();
            } catch (RuntimeException | OutOfMemoryError e) {
                steps.add(Step.ASKED);
                steps.add(Step.FAILED);
                requests.countDown();
            }
        }
        return steps;
    }

    private void hold(BlockingQueue<Step> steps, CountDownLatch release, CountDownLatch requests) {
        try {
            steps.add(Step.ASKED);
            pool.accept(() -> {
                steps.add(Step.GOT);
                try {
                    release.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
        } catch (RuntimeException | LinkageError e) {
            steps.add(Step.FAILED);
        } finally {
            requests.countDown();
        }
    }

    private static int await(BlockingQueue<Step> steps, int wanted) throws InterruptedException {
        int asked = 0;
        int got = 0;
        int failed = 0;
        while (got + failed < wanted) {
            Step step = steps.poll(asked < wanted ? THREAD_START_MILLIS : GAP_MILLIS, MILLISECONDS);
            if (step == null) {
                return got;
            }
            switch (step) {
                case ASKED -> asked++;
                case GOT -> got++;
                case FAILED -> failed++;
            }
        }
        return got == 0 ? wanted : got;
    }
}
