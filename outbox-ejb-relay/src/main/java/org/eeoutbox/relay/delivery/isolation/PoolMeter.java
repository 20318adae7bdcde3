package org.eeoutbox.relay.delivery.isolation;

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

    /** One count. No thread asks before all have started, so that a busy machine does not keep connections taken for longer. */
    private static final class Requests {
        final CountDownLatch started;
        final CountDownLatch ended;
        final CountDownLatch release = new CountDownLatch(1);

        /** For each request, whether it has got a connection. */
        final BlockingQueue<Boolean> answers = new LinkedBlockingQueue<>();

        Requests(int wanted) {
            started = new CountDownLatch(wanted);
            ended = new CountDownLatch(wanted);
        }
    }

    private final Consumer<Runnable> pool;
    private final ThreadFactory threads;
    private Requests last = new Requests(0);

    /** The pool runs an action while it holds a connection, and throws if it gets none. */
    public PoolMeter(Consumer<Runnable> pool, ThreadFactory threads) {
        this.pool = pool;
        this.threads = threads;
    }

    /** How many of the wanted connections are free. A database that refuses them all has no pool to protect, so all count then. */
    int count(int wanted) {
        try {
            // Requests of the last count may still be waiting for the pool.
            if (!last.ended.await(GAP_MILLIS, MILLISECONDS)) {
                return 0;
            }
            last = start(wanted);
            return last.started.await(THREAD_START_MILLIS, MILLISECONDS) ? answers(last, wanted) : 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 0;
        } finally {
            last.release.countDown();
        }
    }

    private Requests start(int wanted) {
        Requests requests = new Requests(wanted);
        for (int i = 0; i < wanted; i++) {
            try {
                threads.newThread(() -> hold(requests)).start();
            } catch (RuntimeException | OutOfMemoryError e) {
                requests.started.countDown();
                requests.answers.add(false);
                requests.ended.countDown();
            }
        }
        return requests;
    }

    private void hold(Requests requests) {
        try {
            requests.started.countDown();
            await(requests.started);
            pool.accept(() -> {
                requests.answers.add(true);
                await(requests.release);
            });
        } catch (RuntimeException | LinkageError e) {
            requests.answers.add(false);
        } finally {
            requests.ended.countDown();
        }
    }

    /** A stopping server may never run one of the threads, so the others do not wait for ever. */
    private static void await(CountDownLatch latch) {
        try {
            var unused = latch.await(THREAD_START_MILLIS, MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static int answers(Requests requests, int wanted) throws InterruptedException {
        int got = 0;
        for (int i = 0; i < wanted; i++) {
            Boolean connected = requests.answers.poll(GAP_MILLIS, MILLISECONDS);
            if (connected == null) {
                return got;
            }
            got += connected ? 1 : 0;
        }
        return got == 0 ? wanted : got;
    }
}
