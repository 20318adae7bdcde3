package org.eeoutbox.internal.support;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.eeoutbox.internal.connector.StatusReporter;
import org.eeoutbox.internal.host.Threads;

/**
 * Runs a receive loop's work on another thread if the server ends the first without running it, as GlassFish does until it has marked
 * the application as enabled. A connector has no timer, so a plain thread watches each start, and ends when the work has begun or the
 * loop has stopped. Thread-safe.
 */
final class RetryingThreads implements ThreadFactory {
    private static final long RETRY_MILLIS = 500;

    private final ThreadFactory threads;
    private final StatusReporter status;

    RetryingThreads(ThreadFactory threads, StatusReporter status) {
        this.threads = threads;
        this.status = status;
    }

    @Override
    public Thread newThread(Runnable work) {
        CountDownLatch begun = new CountDownLatch(1);
        Runnable watched = () -> {
            begun.countDown();
            work.run();
        };
        Thread first = threads.newThread(watched);
        Threads.daemon("outbox-thread-start", () -> retryUntilBegun(first, watched, begun))
                .start();
        return first;
    }

    private void retryUntilBegun(Thread first, Runnable work, CountDownLatch begun) {
        Thread current = first;
        try {
            while (!begun.await(RETRY_MILLIS, TimeUnit.MILLISECONDS) && !status.isStopped()) {
                if (current.getState() == Thread.State.TERMINATED && begun.getCount() > 0) {
                    status.notReceiving(
                            "The server does not run the channel's threads. If that lasts, see OUTBOX-227 in the log.");
                    current = threads.newThread(work);
                    current.start();
                }
            }
        } catch (InterruptedException | RuntimeException e) {
            status.stopped("The server gives the channel no thread: " + e + ". Restart the server.", true);
        }
    }
}
