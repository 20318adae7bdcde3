package org.eeoutbox.relay.delivery;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.Dispatcher.Failure;
import org.eeoutbox.relay.consumer.RetryPolicy;
import org.eeoutbox.relay.delivery.Aggregates.Aggregate;
import org.eeoutbox.relay.delivery.InPlaceRetries.Tally;
import org.eeoutbox.relay.engine.RelayConfig;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * Feeds a scheduler from a connector. A failed event is retried in place, which keeps the order; and the connector sees no
 * nack, which by default would stop SmallRye's Kafka channel. Thread-safe.
 */
final class ChannelSubscriber implements Subscriber<Message<?>> {

    private static final int MAX_UNACKED = 10_000;

    /** The consumers of the channel. */
    record Consumers(Function<Object, Envelope> reader, Function<Envelope, Attempt> delivery, Runnable reportFailure) {}

    private final ConsumerSettings settings;
    private final RetryPolicy ofChannel;
    private final RetryDelays delays;
    private final Consumers consumers;
    private final CallScheduler.Source source;
    private final AckWindow window;
    private final Stalls stalls;
    private final RetryLog log;
    private final Function<Message<?>, @Nullable Assignment> assignments;
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);

    /** Stands in for the partition of a connector that has none. */
    private final Assignment unpartitioned = new Assignment();

    /** Those whose revocation is awaited. */
    private final Set<Assignment> watched = ConcurrentHashMap.newKeySet();

    /** Whether a message has been requested and has not arrived. */
    private final AtomicBoolean requested = new AtomicBoolean();

    private final AtomicInteger requesters = new AtomicInteger();
    private volatile @Nullable Subscription subscription;
    private volatile boolean stopped;

    /** A nack has stopped the connector, which delivers all unacked messages again after a restart. */
    private volatile boolean halted;

    /** Unless it reads ahead, the channel takes one event at a time, in the broker's order. */
    ChannelSubscriber(
            ConsumerSettings settings,
            RelayConfig.Retry retry,
            CallScheduler scheduler,
            Consumers consumers,
            Function<Message<?>, @Nullable Assignment> assignments) {
        this.assignments = assignments;
        this.settings = settings;
        this.ofChannel = RetryPolicy.of(retry);
        this.delays = new RetryDelays(ofChannel, settings.onFailure(), Math::random);
        this.consumers = consumers;
        this.stalls = new Stalls(settings, System::nanoTime);
        this.log = new RetryLog(settings, limiter);
        this.source = scheduler.newBatchSource();
        this.window = new AckWindow(settings.readsAhead() ? MAX_UNACKED : 1, this::requestMore);
        source.onCapacity(this::requestMore);
    }

    /** Subscribes once the scheduler has started. The connector ends the subscription itself, after its last commit. */
    void subscribeTo(org.reactivestreams.Publisher<? extends Message<?>> stream) {
        source.submit(this, watch -> {
            try {
                stream.subscribe(this);
            } catch (RuntimeException | Error e) {
                ended(e);
            }
            return Job.Next.finish(() -> {});
        });
    }

    Stalls stalls() {
        return stalls;
    }

    /** Requests nothing more, starts only the events that lie before started ones, and no longer reports failures. */
    void stop() {
        stopped = true;
        window.stop();
    }

    /** After {@link #stop}, waits for the acks of the started events, at most until a {@link System#nanoTime()}. */
    void awaitDrained(long deadline) {
        try {
            window.awaitDrained(deadline);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void onSubscribe(Subscription subscription) {
        this.subscription = subscription;
        requestMore();
    }

    /**
     * Keeps a second event or batch ready for each thread. One caller at a time and no recursion, as Reactive Streams demands: who
     * comes meanwhile leaves the work to the first.
     */
    private void requestMore() {
        for (int pending = requesters.getAndIncrement() == 0 ? 1 : 0;
                pending > 0;
                pending = requesters.addAndGet(-pending)) {
            Subscription current = subscription;
            if (current != null
                    && !stopped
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
            Received received = new Received(message);
            source.submit(received.lane, received);
        } finally {
            requested.set(false);
        }
        requestMore();
    }

    /** A revocation ends the pauses between retries, so that those messages are dropped and free their lanes. */
    private Assignment assignmentOf(Message<?> message) {
        Assignment assignment = requireNonNullElse(
                message instanceof Assignment.Member member ? member.assignment() : assignments.apply(message),
                unpartitioned);
        if (watched.add(assignment)) {
            assignment.onRevoked(() -> {
                watched.remove(assignment);
                source.retryNow(task -> task instanceof Received received && received.assignment.equals(assignment));
            });
        }
        return assignment;
    }

    private List<Setback> setbacks(Attempt.Failed failed) {
        return failed.setbacks().isEmpty() ? List.of(Setback.of("", failed.failure(), ofChannel)) : failed.setbacks();
    }

    /** One message, until it is acked, nacked or dropped. Its runs follow each other. */
    private final class Received implements Job.Task {

        private final Message<?> message;
        private final Assignment assignment;
        private final Object lane;
        private final AckWindow.Slot slot;
        private @Nullable Envelope event;
        private volatile @Nullable Attempt attempt;
        private final InPlaceRetries retries = new InPlaceRetries(settings.onFailure(), Math::random);

        /** The partition was revoked between the calls of one run. */
        private volatile boolean cutShort;

        Received(Message<?> message) {
            this.message = message;
            this.assignment = assignmentOf(message);
            try {
                event = consumers.reader().apply(message);
                attempt = consumers.delivery().apply(event);
            } catch (RuntimeException | LinkageError e) {
                // Each run reads it again, and fails with the cause.
            }
            this.lane = lane();
            this.slot = window.add(
                    assignment, lane, event != null && event.payload() instanceof byte[] bytes ? bytes.length : 0);
        }

        private Object lane() {
            Aggregate aggregate =
                    event == null ? null : Aggregates.of(event.metadata()).orElse(null);
            Affinity owner = attempt == null ? Affinity.NONE : attempt.affinity();
            String tenant = owner.tenant();
            if (aggregate == null || tenant == null || !owner.isDerived()) {
                return aggregate == null ? this : aggregate;
            }
            // An earlier event whose tenant could not be derived may be this tenant's.
            Aggregate own = aggregate.of(tenant);
            return source.isBusy(aggregate) && !source.isBusy(own) ? aggregate : own;
        }

        /** A revoked message is only dropped, and need not wait for its store. */
        @Override
        public Affinity affinity() {
            Attempt current = attempt;
            return current == null || assignment.isRevoked() ? Affinity.NONE : current.affinity();
        }

        @Override
        public int batchable(int most) {
            return attempt == null ? 0 : 1;
        }

        @Override
        public Optional<Job.Share> join(int events) {
            return requireNonNull(attempt)
                    .outstanding()
                    .filter(each -> !halted && window.start(slot) && assignment.begin())
                    .map(each -> new Job.Share(List.of(each), assignment::isRevoked, assignment::end));
        }

        /** A revocation waits for the run, and for the ack that follows it. */
        @Override
        public Job.Next run(CallObserver watch) {
            if (!assignment.begin()) {
                return drop();
            }
            Job.Next next = null;
            try {
                next = deliver(call -> {
                    cutShort = assignment.isRevoked();
                    if (cutShort) {
                        throw new Run.Abandoned();
                    }
                    return watch.started(call);
                });
            } catch (Run.Abandoned e) {
                if (!cutShort) {
                    throw e;
                }
                next = drop();
            } finally {
                if (next == null || next.finish() == null) {
                    assignment.end();
                }
            }
            Runnable finish = next.finish();
            if (finish == null) {
                return assignment.isRevoked() ? drop() : next;
            }
            return new Job.Next(
                    () -> {
                        finish.run();
                        assignment.end();
                    },
                    next.laneFree(),
                    0);
        }

        private Job.Next drop() {
            stalls.clear(this);
            return Job.Next.finish(() -> window.drop(slot));
        }

        private Job.Next deliver(CallObserver watch) {
            if (halted || !window.start(slot)) {
                window.failed(slot);
                return Job.Next.retryAfter(RetryDelays.ENDLESS_NANOS);
            }
            Set<String> notDue = retries.notDue(System.nanoTime());
            Attempt.Result result;
            try {
                if (attempt == null) {
                    attempt = consumers
                            .delivery()
                            .apply(event == null ? consumers.reader().apply(message) : event);
                }
                result = attempt.run(watch, notDue);
            } catch (RuntimeException | LinkageError e) {
                consumers.reportFailure().run();
                result = new Attempt.Failed(new Failure(settings.channel(), e));
            }
            if (result instanceof Attempt.Waiting waiting) {
                return Job.Next.retryAfter(waiting.nanos());
            }
            List<Setback> setbacks = result instanceof Attempt.Failed failure ? setbacks(failure) : List.of();
            List<Tally> failed = retries.record(notDue, setbacks, System.nanoTime());
            return retries.isEmpty() ? ack() : retryOrGiveUp(failed);
        }

        @Override
        public void timedOut(String consumer, Failure failure) {
            requireNonNull(attempt).timedOut(consumer, failure);
        }

        private Job.Next retryOrGiveUp(List<Tally> failed) {
            window.failed(slot);
            String id = event == null ? "without id" : Call.idOf(event);
            failed.stream()
                    .findFirst()
                    .or(retries::firstWait)
                    .ifPresent(first -> stalls.retrying(this, id, first.last()));
            if (stopped) {
                return Job.Next.retryAfter(RetryDelays.ENDLESS_NANOS);
            }
            Tally last = retries.givenUp().orElse(null);
            if (last == null) {
                failed.stream().filter(tally -> !retries.isOver(tally)).forEach(tally -> log.retrying(id, tally));
                return Job.Next.retryAfter(retries.untilDue(System.nanoTime()));
            }
            Job.Next next = settings.onFailure() == OnFailure.SKIP
                    ? skip()
                    : nack(last.last().cause());
            log.givenUp(id, last);
            return next;
        }

        /** If the inbox cannot be told, the scheduler runs the job again. */
        private Job.Next skip() {
            if (attempt != null) {
                attempt.skip();
            }
            return ack();
        }

        /** Does not wait for the ack, which Open Liberty may complete only with a later offset commit. */
        private Job.Next ack() {
            stalls.clear(this);
            return Job.Next.finish(() -> window.finish(slot, () -> {
                if (!window.followsDropped(slot)) {
                    respond(message::ack, ChannelSubscriber.this::logResponse);
                }
                return CompletableFuture.completedFuture(null);
            }));
        }

        /**
         * The aggregate's next event and all later acks wait for the nack, because it may stop the connector. Such a one
         * fails the nack with its cause, and delivers the event again after a restart.
         */
        private Job.Next nack(Throwable cause) {
            stalls.clear(this);
            CompletableFuture<Void> passed = new CompletableFuture<>();
            AckWindow.Response nack = () -> {
                if (window.followsDropped(slot)) {
                    passed.complete(null);
                    return passed;
                }
                respond(() -> message.nack(cause), failure -> {
                    if (failure != null && Causes.of(failure).anyMatch(cause::equals)) {
                        halted = true;
                        ended(cause);
                    } else {
                        logResponse(failure);
                        passed.complete(null);
                    }
                });
                return passed;
            };
            return Job.Next.finish(() -> window.finish(slot, nack), passed);
        }
    }

    private static void respond(Supplier<CompletionStage<Void>> response, Consumer<@Nullable Throwable> completed) {
        CompletableFuture.completedStage(response)
                .thenCompose(Supplier::get)
                .whenComplete((done, failure) -> completed.accept(failure));
    }

    private void logResponse(@Nullable Throwable failure) {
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

    /** Reports after a pause, since a connector may shut down before the outbox does; then once a minute. */
    private void ended(@Nullable Throwable cause) {
        AtomicBoolean paused = new AtomicBoolean();
        source.submit(this, watch -> {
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
            return Job.Next.retryAfter(delays.afterOutage(1));
        });
    }
}
