package org.eeoutbox.relay.delivery.isolation;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.eeoutbox.internal.trace.ParentSpan;

/**
 * Counts the free connections of a pool by borrowing them for a moment, since Jakarta EE has no way to ask. A count is a lower
 * bound. Used by one thread at a time.
 *
 * <p>The meter first borrows the connections from the application's pool. If it gets too few, that pool is now empty, so it
 * returns them unused. Otherwise each goes on to occupy a server connection, of which PgBouncer may have fewer.
 *
 * <p>Each connection is borrowed on its own thread. A request to an empty pool blocks, and the other connections must be returned
 * meanwhile. Open Liberty also releases a connection only when its thread ends.
 */
public final class PoolMeter {

    /** How long to wait for each further connection. It is short, since the count may have emptied the application's pool. */
    private static final long GAP_MILLIS = 3;

    /** The wait for the first connection, or for the database. PgBouncer queues requests meanwhile, and refuses none. */
    private static final long TIMEOUT_MILLIS = 100;

    /** The connection requests of one count. They begin together once all threads have started, so connections are held only briefly. */
    private static final class Requests {
        final CompletableFuture<Boolean> begun = new CompletableFuture<>();
        final CompletableFuture<Boolean> allTaken = new CompletableFuture<>();
        final CompletableFuture<Boolean> over = new CompletableFuture<>();
        final Semaphore taken = new Semaphore(0);
        final Semaphore held = new Semaphore(0);

        /** The number of requests that the application's pool keeps waiting or has refused. */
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

    /** Requests must not pile up at an empty pool, but one count that hangs on dead sockets must not prevent all later ones. */
    private int maxUnfinished = PoolReserve.MAX_RESERVE + 1;

    /**
     * Creates a meter whose {@code pool} borrows a connection as
     * {@link org.eeoutbox.internal.consumer.ConsumerSupport#holdConnection} does.
     */
    public PoolMeter(BiConsumer<BooleanSupplier, Runnable> pool, ThreadFactory threads) {
        this.pool = pool;
        this.threads = threads;
    }

    /** How many connections could be borrowed at once, up to {@code wanted}. */
    int count(int wanted) {
        maxUnfinished = Math.max(maxUnfinished, wanted);
        if (unfinished.get() > maxUnfinished) {
            return 0;
        }
        Requests requests = new Requests();
        try {
            for (int i = 0; i < wanted; i++) {
                threads.newThread(() -> ParentSpan.unsampled().run(() -> hold(requests)))
                        .start();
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
