package org.eeoutbox.internal.support;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.connector.IncomingChannels;
import org.eeoutbox.internal.connector.StatusReporter;
import org.eeoutbox.internal.host.Threads;
import org.eeoutbox.internal.support.BrokerReceiver.Recovery;
import org.jspecify.annotations.Nullable;

/**
 * Feeds one subscriber from a broker, and replaces a failed client until it is cancelled. The loop's thread never runs the
 * subscriber, which may block and must stay out of the client's transaction; a second thread does. Thread-safe.
 *
 * <p>Not every server has Reactive Streams, so a connector wraps the loop in its own {@code Subscription}.
 *
 * @param <M> the connector's message
 */
public final class ReceiveLoop<M> implements Flow.Subscription {

    private static final Duration FIRST_DELAY = Duration.ofSeconds(1);
    private static final Duration MAX_DELAY = Duration.ofSeconds(10);

    /** How long a paused channel stays connected for the acks of its running calls. */
    private static final Duration LAST_CALLS = Duration.ofSeconds(10);

    private final BrokerReceiver<M> receiver;
    private final Consumer<Throwable> onError;
    private final StatusReporter status;
    private final Demand<M> demand;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private volatile @Nullable ExecutorService delivery;
    private volatile @Nullable Thread thread;
    private volatile Assignment assignment = new Assignment();

    /**
     * Creates a loop, which receives nothing before {@link #start}.
     *
     * @param receiver the connector's part
     * @param onNext the subscriber's method for messages
     * @param onError the subscriber's method for an invalid request
     * @param status from {@link IncomingChannels#register}
     */
    public ReceiveLoop(
            BrokerReceiver<M> receiver, Consumer<M> onNext, Consumer<Throwable> onError, StatusReporter status) {
        this.receiver = receiver;
        this.onError = onError;
        this.status = status;
        this.demand = new Demand<>(
                receiver, onNext, task -> Objects.requireNonNull(delivery).execute(task), this::died);
    }

    /**
     * Starts receiving. Call it once.
     *
     * @param threads creates the loop's thread and the delivery thread
     */
    public void start(ThreadFactory threads) {
        ThreadFactory retrying = new RetryingThreads(threads, status);
        ExecutorService executor = Executors.newSingleThreadExecutor(retrying);
        // Not with the first message, which would wait if the server dropped the thread.
        executor.execute(() -> {});
        delivery = executor;
        Thread started = retrying.newThread(() -> run(executor));
        thread = started;
        status.started();
        started.start();
    }

    /**
     * Gives a client the place for its evidence.
     *
     * @return always the same
     */
    public StatusReporter status() {
        return status;
    }

    /**
     * Gives a receiver that {@linkplain BrokerReceiver#canHoldMessages cannot hold messages} the assignment of a new message. It is
     * revoked when a pause disconnects the loop. The broker then delivers the unacked messages again, so the subscriber must drop
     * its own copies.
     *
     * @return the same until the next pause
     */
    public Assignment assignment() {
        return assignment;
    }

    /** Reports that {@link BrokerReceiver#poll} may have a message. Never blocks, and never runs the subscriber. */
    public void wake() {
        demand.wake();
    }

    @Override
    public void request(long count) {
        if (count > 0) {
            demand.request(count);
        } else {
            cancel();
            onError.accept(new IllegalArgumentException("A request must be positive (Reactive Streams, rule 3.9)."));
        }
    }

    @Override
    public void cancel() {
        end(
                "Its subscriber has cancelled it, as Reactive Messaging does after an @Incoming method has failed. The"
                        + " log has the cause. Restart the application.",
                false);
    }

    /** Begins to stop with the application, without waiting. */
    public void stop() {
        end("The application is stopping.", false);
    }

    /**
     * Stops, and lets the client close while the application's classes can still be loaded.
     *
     * @param timeout after which the loop's thread is interrupted
     */
    public void stopAndWait(Duration timeout) {
        stop();
        Thread running = thread;
        if (running != null) {
            Threads.join(running, timeout.toNanos());
            running.interrupt();
        }
    }

    /**
     * Lets a client wait for a subscriber that acks before it returns.
     *
     * @param timeout the longest wait
     * @throws InterruptedException if the loop's thread is interrupted
     */
    public void awaitSubscriber(Duration timeout) throws InterruptedException {
        demand.awaitIdle(timeout);
    }

    private void died(Error cause) {
        String fix = cause instanceof OutOfMemoryError ? "Raise -Xmx, and restart" : "Restart";
        end("It has failed with " + cause.getClass().getSimpleName() + ". " + fix + " the application.", true);
    }

    private void end(String cause, boolean needsRestart) {
        demand.close();
        status.stopped(cause, needsRestart);
        stopping.countDown();
    }

    private boolean isRunning() {
        return stopping.getCount() > 0;
    }

    private boolean mustDisconnect() {
        return status.isPaused() && !receiver.canHoldMessages();
    }

    /** Lets running calls ack. Messages that a client receives until it is closed are revoked too. */
    private void revoke() {
        assignment.revoke();
        var _ = assignment.awaitCalls(System.nanoTime() + LAST_CALLS.toNanos());
    }

    private void run(ExecutorService executor) {
        thread = Thread.currentThread();
        try {
            Duration backoff = FIRST_DELAY;
            while (isRunning()) {
                long openedAt = System.nanoTime();
                boolean paused = mustDisconnect();
                if (paused) {
                    assignment.revoke();
                    status.disconnectedForPause();
                }
                boolean failed = !paused && !receive();
                boolean lasted = System.nanoTime() - openedAt > MAX_DELAY.toNanos();
                Duration delay = failed && !lasted ? backoff : FIRST_DELAY;
                backoff = failed ? doubled(delay) : FIRST_DELAY;
                var _ = stopping.await(delay.toNanos(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException serverStops) {
            // The flag stays clear, so that the receiver can close.
        } catch (Error e) {
            died(e);
            throw e;
        } finally {
            end("Its thread has ended. Restart the application.", false);
            // As a task, since the executor cannot wake a thread that has replaced a dropped one.
            executor.execute(executor::shutdown);
            receiver.close();
        }
    }

    private static Duration doubled(Duration delay) {
        Duration next = delay.multipliedBy(2);
        return next.compareTo(MAX_DELAY) < 0 ? next : MAX_DELAY;
    }

    /** Runs one client to its end. Returns false if it has failed. */
    private boolean receive() throws InterruptedException {
        if (assignment.isRevoked()) {
            assignment = new Assignment();
        }
        status.callBegins();
        try (BrokerReceiver.Client client = receiver.open(this)) {
            boolean usable = true;
            while (usable && isRunning()) {
                if (mustDisconnect()) {
                    revoke();
                    break;
                }
                status.callBegins();
                client.fetch();
                usable = client.settle();
            }
            if (usable) {
                client.finish();
            }
            return true;
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception | Error e) {
            // A plug-in of the client may have left the flag set, which must not end the channel.
            var _ = Thread.interrupted();
            if (isRunning()) {
                report(receiver.failed(e));
            }
            return false;
        } finally {
            status.clientClosed();
        }
    }

    private void report(BrokerReceiver.Failure failure) {
        if (failure.recovery() == Recovery.RETRY) {
            status.notReceiving(failure.cause());
        } else {
            end(failure.cause(), failure.recovery() == Recovery.RESTART);
        }
    }
}
