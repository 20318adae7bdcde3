package org.eeoutbox.relay.delivery.isolation;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Counts the free connections of a pool by taking them for a moment, since Jakarta EE has no way to ask. A count is a lower bound.
 * Used by one thread at a time.
 *
 * <p>It first takes them from the application's pool. If there are too few, that pool is now empty, and gets them back unused.
 * Otherwise each goes on to take a server connection, of which PgBouncer may have fewer.
 *
 * <p>Each connection has a thread of its own. A request to an empty pool blocks, and the connections that were found must not stay
 * taken meanwhile. Open Liberty also gets them back only when their thread ends.
 */
public final class PoolMeter {

    /** The wait for a further connection while the pool may be empty, and may soon refuse the application's requests. */
    private static final long GAP_MILLIS = 3;

    /** The wait for the first connection, or for the database. PgBouncer queues requests meanwhile, and refuses none. */
    private static final long TIMEOUT_MILLIS = 100;

    /** Requests must not pile up at an empty pool, but one count that hangs on dead sockets must not prevent all later ones. */
    private static final int MAX_UNFINISHED = PoolReserve.MAX_RESERVE + 1;

    /** One count. No thread asks before all have been started, so that starting them does not keep connections taken. */
    private static final class Requests {
        final CompletableFuture<Boolean> begun = new CompletableFuture<>();
        final CompletableFuture<Boolean> allTaken = new CompletableFuture<>();
        final CompletableFuture<Boolean> over = new CompletableFuture<>();
        final Semaphore taken = new Semaphore(0);
        final Semaphore held = new Semaphore(0);

        /** Those that the application's pool keeps waiting or has refused. */
        final AtomicInteger unserved = new AtomicInteger();

        boolean served() {
            unserved.decrementAndGet();
            taken.release();
            return allTaken.join();
        }
    }

    private final BiConsumer<BooleanSupplier, Runnable> pool;
    private final ThreadFactory threads;
    private final AtomicInteger unfinished = new AtomicInteger();

    /** The pool behaves as {@link org.eeoutbox.internal.consumer.ConsumerSupport#holdConnection}. */
    public PoolMeter(BiConsumer<BooleanSupplier, Runnable> pool, ThreadFactory threads) {
        this.pool = pool;
        this.threads = threads;
    }

    /** How many of the wanted connections it could hold at once. */
    int count(int wanted) {
        if (unfinished.get() > MAX_UNFINISHED) {
            return 0;
        }
        Requests requests = new Requests();
        try {
            for (int i = 0; i < wanted; i++) {
                threads.newThread(() -> hold(requests)).start();
                unfinished.incrementAndGet();
            }
            requests.begun.complete(true);
            int taken = await(requests, requests.taken, wanted);
            requests.allTaken.complete(taken == wanted);
            return taken < wanted ? taken : await(requests, requests.held, wanted);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 0;
        } catch (RuntimeException | OutOfMemoryError noThread) {
            return 0;
        } finally {
            requests.over.complete(true);
            requests.allTaken.complete(false);
            requests.begun.complete(false);
        }
    }

    private void hold(Requests requests) {
        try {
            if (requests.begun.join()) {
                requests.unserved.incrementAndGet();
                pool.accept(requests::served, () -> {
                    requests.held.release();
                    requests.over.join();
                });
            }
        } catch (RuntimeException | LinkageError e) {
            // A connection that is refused or broken is not free.
        } finally {
            unfinished.decrementAndGet();
        }
    }

    private static int await(Requests requests, Semaphore answers, int wanted) throws InterruptedException {
        int found = 0;
        long waited = 0;
        while (found < wanted && waited < TIMEOUT_MILLIS) {
            if (answers.tryAcquire(GAP_MILLIS, MILLISECONDS)) {
                found++;
            } else if (found > 0 && requests.unserved.get() > 0) {
                break;
            } else {
                waited += GAP_MILLIS;
            }
        }
        return found;
    }
}
