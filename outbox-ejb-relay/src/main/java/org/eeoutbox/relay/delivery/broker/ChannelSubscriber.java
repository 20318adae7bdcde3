package org.eeoutbox.relay.delivery.broker;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.connector.ReceiveTransaction;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.host.Threads;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.route.Aggregates;
import org.eeoutbox.relay.delivery.route.Aggregates.Aggregate;
import org.eeoutbox.relay.delivery.route.StoreAffinity;
import org.eeoutbox.relay.delivery.schedule.DeliveryJob;
import org.eeoutbox.relay.delivery.schedule.JobSource;
import org.eeoutbox.relay.delivery.schedule.Scheduler;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * Subscribes to a connector's messages and submits them to the channel's scheduler. A failed event stays unacked while
 * it is retried, which keeps the order and avoids a nack, which by default would stop SmallRye's Kafka channel.
 * Thread-safe.
 */
public final class ChannelSubscriber implements Subscriber<Message<?>> {

    private static final int MAX_UNACKED = 10_000;

    /**
     * The delay before a stopped connector is reported, and between reports. The connector may merely have shut down
     * just before the outbox.
     */
    private static final Duration REPORT_DELAY = Duration.ofSeconds(1);

    /**
     * The callbacks through which a subscriber reaches its channel's consumers.
     *
     * @param reader turns a connector's message into an event
     * @param delivery creates a delivery from a supplier of the event, which throws for an unreadable message
     * @param reportFailure shows the consumers as failing in the metrics
     * @param paused the names of the consumers that an operator has paused
     */
    public record Consumers(
            Function<Object, Envelope> reader,
            Function<Supplier<Envelope>, Delivery> delivery,
            Runnable reportFailure,
            Supplier<Set<String>> paused) {}

    private final ConsumerSettings settings;
    private final Consumers consumers;
    private final JobSource source;
    private final AckWindow window;
    private final TransactionDrain drain = new TransactionDrain();
    private final ChannelStalls stalls;
    private final RetryLog log;
    private final Function<Message<?>, @Nullable Assignment> assignments;
    private final LogLimiter limiter;

    /** The single partition that all messages get if the connector has no partitions. */
    private final Assignment unpartitioned = new Assignment();

    /** The partitions on which this subscriber has registered its revocation listener. */
    private final Set<Assignment> watched = ConcurrentHashMap.newKeySet();

    /** Whether a message has been requested and has not arrived. */
    private final AtomicBoolean requested = new AtomicBoolean();

    private final AtomicInteger requesters = new AtomicInteger();
    private volatile @Nullable Subscription subscription;
    private volatile boolean stopped;

    /** Whether a nack or an error has stopped the channel. The connector delivers all unacked messages again after a restart. */
    private volatile boolean halted;

    /**
     * Creates a channel's subscriber. Unless the channel reads ahead, it receives one event at a time, in the broker's
     * order.
     */
    public ChannelSubscriber(
            ConsumerSettings settings,
            Scheduler scheduler,
            Consumers consumers,
            Function<Message<?>, @Nullable Assignment> assignments) {
        this.assignments = assignments;
        this.settings = settings;
        this.consumers = consumers;
        this.stalls = new ChannelStalls(settings, scheduler.clock(), this::isPaused);
        this.limiter = new LogLimiter(scheduler.clock());
        this.log = new RetryLog(settings, limiter);
        this.source = scheduler.newBatchSource();
        this.window = new AckWindow(settings.readsAhead() ? MAX_UNACKED : 1, this::requestMore);
        source.onCapacity(this::requestMore);
    }

    /** Subscribes once the scheduler has started. The connector ends the subscription itself, after its last commit. */
    public void subscribeTo(org.reactivestreams.Publisher<? extends Message<?>> stream) {
        source.submit(this, supervision -> {
            try {
                stream.subscribe(this);
            } catch (RuntimeException | Error e) {
                ended(e);
            }
            return DeliveryJob.Next.finish(() -> {});
        });
    }

    public ChannelStalls stalls() {
        return stalls;
    }

    /** Returns the channel's name as written in {@code @Incoming}. */
    public String channel() {
        return settings.channel();
    }

    /**
     * Asks a connector with a {@link ReceiveTransaction} to stop receiving before a pause. {@link #awaitCommit} must
     * follow.
     */
    public void prepareForPause() {
        beginDrain(ReceiveTransaction::drainForPause);
    }

    /**
     * Waits until the messages of the connector's {@link ReceiveTransaction} have finished, or one has failed.
     *
     * @param deadline when to stop waiting, by {@link System#nanoTime}
     */
    public void awaitCommit(long deadline) {
        Threads.await(() -> drain.await(deadline));
    }

    /**
     * Stops retrying events and reporting failures. Once any {@link ReceiveTransaction} has ended, no more messages are
     * requested, and an event starts only if it precedes a started one.
     */
    public void stop() {
        CompletionStage<?> drained = beginDrain(ReceiveTransaction::drainForStop);
        stopped = true;
        drained.thenRun(window::stop);
    }

    private CompletionStage<?> beginDrain(Function<ReceiveTransaction, CompletionStage<?>> how) {
        CompletionStage<?> drained = drain.begin(how);
        if (window.hasFailures()) {
            drain.giveUp();
        }
        return drained;
    }

    /** After {@link #stop}, waits for the acks of the started events, at most until a {@link System#nanoTime()}. */
    public void awaitDrained(long deadline) {
        awaitCommit(deadline);
        Threads.await(() -> window.awaitDrained(deadline));
    }

    @Override
    public void onSubscribe(Subscription subscription) {
        this.subscription = subscription;
        requestMore();
    }

    /**
     * Requests the next message if there is room, so that each thread has a second event or batch ready. Reactive
     * Streams forbids concurrent and recursive requests, so a thread that is already in this method makes the other
     * threads' requests too.
     */
    private void requestMore() {
        for (int pending = requesters.getAndIncrement() == 0 ? 1 : 0;
                pending > 0;
                pending = requesters.addAndGet(-pending)) {
            Subscription current = subscription;
            if (current != null
                    && (!stopped || drain.isRunning())
                    && !halted
                    && window.hasRoom()
                    && source.capacity() > -settings.eventsAtOnce()
                    && !requested.getAndSet(true)) {
                try {
                    current.request(1);
                } catch (RuntimeException e) {
                    ended(e);
                }
            }
        }
    }

    @Override
    public void onNext(Message<?> message) {
        try {
            drain.received(message);
            Envelope event = read(message);
            Delivery delivery = consumers
                    .delivery()
                    .apply(event == null ? () -> consumers.reader().apply(message) : () -> event);
            MessageTask task = new MessageTask(this, message, assignmentOf(message), event, delivery);
            source.submit(task.lane(), task);
        } catch (Error e) {
            halt(e); // No later message may be acked, since this one has no task.
            throw e;
        } finally {
            requested.set(false);
        }
        requestMore();
    }

    /**
     * Returns a message's partition, and listens for its revocation. A revocation cuts the retry delays short, so that
     * the partition's messages are dropped and no longer block their aggregates.
     */
    private Assignment assignmentOf(Message<?> message) {
        Assignment assignment = requireNonNullElse(
                message instanceof Assignment.Member member ? member.assignment() : assignments.apply(message),
                unpartitioned);
        if (watched.add(assignment)) {
            assignment.onRevoked(() -> {
                watched.remove(assignment);
                source.retryNow(task -> task instanceof MessageTask own && own.belongsTo(assignment));
            });
        }
        return assignment;
    }

    /**
     * Reads a message's event, or returns null if it is unreadable. Each delivery attempt then reads it again, and
     * reports the failure.
     */
    private @Nullable Envelope read(Message<?> message) {
        try {
            return consumers.reader().apply(message);
        } catch (RuntimeException | LinkageError | VirtualMachineError e) {
            return null;
        }
    }

    /**
     * Returns the scheduler lane that keeps an event in order with the others of its aggregate. An event without an
     * aggregate gets a lane of its own.
     */
    Object laneOf(@Nullable Envelope event, StoreAffinity owner) {
        Aggregate aggregate =
                event == null ? null : Aggregates.of(event.metadata()).orElse(null);
        String tenant = owner.tenant();
        if (aggregate == null || tenant == null || !owner.isDerived()) {
            return aggregate == null ? new Object() : aggregate;
        }
        // An earlier event whose tenant could not be derived may be this tenant's.
        Aggregate own = aggregate.of(tenant);
        return source.isBusy(aggregate) && !source.isBusy(own) ? aggregate : own;
    }

    AckWindow window() {
        return window;
    }

    TransactionDrain drain() {
        return drain;
    }

    RetryLog log() {
        return log;
    }

    boolean isStopped() {
        return stopped;
    }

    Set<String> pausedConsumers() {
        return consumers.paused().get();
    }

    /** Whether the whole channel waits, because a consumer is paused and its events cannot be parked. */
    boolean isPaused() {
        return !settings.parks() && !pausedConsumers().isEmpty();
    }

    boolean isHalted() {
        return halted;
    }

    /** Stops delivery and reports the failure after a nack has stopped the connector, or an error has dropped a message. */
    void halt(Throwable cause) {
        halted = true;
        ended(cause);
    }

    void logResponse(@Nullable Throwable failure) {
        if (failure != null && !stopped) {
            ConsumerLog.CONNECTOR_FAILED.limited(
                    limiter, "response", failure, settings.channel(), "failed to ack or nack an event");
        }
    }

    @Override
    public void onError(Throwable cause) {
        ended(cause);
    }

    @Override
    public void onComplete() {
        ended(null);
    }

    /** Keeps reporting that the connector has stopped, until the outbox stops too. */
    private void ended(@Nullable Throwable cause) {
        AtomicBoolean paused = new AtomicBoolean();
        source.submit(this, supervision -> {
            if (paused.getAndSet(true) && !stopped) {
                stalls.ended();
                consumers.reportFailure().run();
                ConsumerLog.CONNECTOR_FAILED.limited(
                        limiter,
                        "ended",
                        cause,
                        settings.channel(),
                        "has stopped delivering. Fix the cause and restart the application");
            }
            return DeliveryJob.Next.retryAfter(REPORT_DELAY.toNanos());
        });
    }
}
