package org.eeoutbox.relay.delivery.broker;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.payload.MessageTooLargeException;
import org.eeoutbox.internal.trace.ParentSpan;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.delivery.batch.BatchableTask;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.route.StoreAffinity;
import org.eeoutbox.relay.delivery.route.StoreGate;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.rules.ConsumerProgress;
import org.eeoutbox.relay.delivery.rules.NextAction;
import org.eeoutbox.relay.delivery.schedule.CallSupervision;
import org.eeoutbox.relay.delivery.schedule.CallTimeoutException;
import org.eeoutbox.relay.delivery.schedule.DeliveryJob;
import org.jspecify.annotations.Nullable;

/**
 * Delivers and retries one message of a connector, until it is acked, nacked or dropped. The scheduler runs the task
 * again for each retry, one run after another.
 */
final class MessageTask implements BatchableTask, StoreGate.Task {

    /**
     * Keeps a job in its lane after a stop. The message is not retried any more, but its aggregate's later messages
     * must still wait for it.
     */
    private static final DeliveryJob.Next STAY =
            DeliveryJob.Next.retryAfter(Duration.ofSeconds(30).toNanos());

    private static final String NO_ID = "without id";

    private final ChannelSubscriber subscriber;
    private final AckWindow window;
    private final Message<?> message;
    private final Assignment assignment;
    private final Delivery delivery;
    private final @Nullable Envelope event;
    private final Object lane;
    private final AckWindow.Slot slot;

    /**
     * Creates the task, and adds its message to the {@link AckWindow}.
     *
     * @param event null if the message cannot be read
     */
    MessageTask(
            ChannelSubscriber subscriber,
            Message<?> message,
            Assignment assignment,
            @Nullable Envelope event,
            Delivery delivery) {
        this.subscriber = subscriber;
        this.window = subscriber.window();
        this.message = message;
        this.assignment = assignment;
        this.delivery = delivery;
        this.event = event;
        this.lane = subscriber.laneOf(event, delivery);
        this.slot = window.add(
                assignment, lane, event != null && event.payload() instanceof byte[] bytes ? bytes.length : 0);
    }

    Object lane() {
        return lane;
    }

    boolean belongsTo(Assignment partition) {
        return assignment.equals(partition);
    }

    /**
     * Returns the tenant and store that the message depends on. A message of a revoked partition has none, since it is
     * only dropped and need not wait for its store.
     */
    @Override
    public StoreAffinity affinity() {
        return assignment.isRevoked() ? StoreAffinity.NONE : delivery;
    }

    @Override
    public boolean mayStartAheadBeside(DeliveryJob.Task running) {
        return running instanceof MessageTask;
    }

    @Override
    public int batchable(int most) {
        return 1;
    }

    @Override
    public Optional<Share> join(int events) {
        return delivery.batchable() != null && mayStart() && assignment.begin()
                ? Optional.of(new Share(this, List.of(delivery), assignment::isRevoked, assignment::end))
                : Optional.empty();
    }

    private boolean mayStart() {
        return !subscriber.isHalted() && window.start(slot);
    }

    @Override
    public void timedOut(Call call, CallTimeoutException cause) {
        delivery.timedOut(call, cause);
    }

    /**
     * Makes one attempt to deliver the message. A revocation of its partition waits for this attempt, and for the ack
     * or nack that follows.
     */
    @Override
    public DeliveryJob.Next run(CallSupervision supervision) {
        if (!assignment.begin()) {
            return drop();
        }
        boolean responds = false;
        try {
            if (!mayStart()) {
                window.failed(slot);
                return assignment.isRevoked() ? drop() : STAY;
            }
            supervision.preparation().require(() -> !assignment.isRevoked() && !subscriber.isHalted());
            NextAction action = delivery.run(supervision.onlyWhile(() -> !assignment.isRevoked()));
            if (action.is(NextAction.Type.RELEASE)) {
                return drop();
            }
            DeliveryJob.Next next = action.is(NextAction.Type.ACK) ? ack() : retryOrGiveUp(action);
            responds = next.finish() != null;
            return responds || !assignment.isRevoked() ? next : drop();
        } catch (Error e) {
            // The scheduler logs it, and runs the task again.
            window.failed(slot);
            subscriber.stalls().retrying(this, id(), e);
            throw e;
        } finally {
            if (!responds) {
                assignment.end();
            }
        }
    }

    /**
     * Schedules a retry of the message, which stays unacked meanwhile, or skips or nacks it if the retries have ended.
     */
    private DeliveryJob.Next retryOrGiveUp(NextAction action) {
        Failure failure = action.failure().orElse(null);
        if (failure != null) {
            window.failed(slot);
            subscriber.drain().giveUp();
            reportStall();
            if (subscriber.isStopped()) {
                return STAY;
            }
            if (action.givesUp()) {
                DeliveryJob.Next next = action.is(NextAction.Type.SKIP) ? skip() : nack(failure.cause());
                inTrace(() -> subscriber.log().givenUp(name(), action, failure));
                return next;
            }
            inTrace(() -> delivery.all().filter(ConsumerProgress::isOfLatestRun).forEach(this::logRetry));
        } else if (subscriber.isPaused()) {
            subscriber.stalls().clear(this);
        } else {
            reportUnparked();
        }
        return DeliveryJob.Next.retryAfter(action.delay().toNanos());
    }

    /**
     * Logs a message that waits for a paused consumer, which happens only if it cannot be parked. Also marks it as
     * failing, so that a stop does not wait for it in vain.
     */
    private void reportUnparked() {
        for (String consumer : subscriber.pausedConsumers()) {
            if (delivery.progressOf(consumer)
                    .action()
                    .filter(last -> last.is(NextAction.Type.POSTPONE))
                    .isPresent()) {
                window.failed(slot);
                subscriber.drain().giveUp();
                inTrace(() -> subscriber.log().unparked(name(), consumer));
            }
        }
    }

    private void logRetry(ConsumerProgress progress) {
        progress.action()
                .filter(action -> !action.givesUp())
                .ifPresent(action -> action.failure()
                        .ifPresent(failure -> subscriber.log().retrying(name(), progress.consumer(), action, failure)));
    }

    private void inTrace(Runnable logging) {
        if (event == null) {
            logging.run();
        } else {
            ParentSpan.of(event.metadata()).run(logging::run);
        }
    }

    private String name() {
        return event == null ? NO_ID : subscriber.log().settings().nameOf(event);
    }

    /**
     * Reports to {@link ChannelStalls} the first failure of the latest attempt, or else a consumer's requested wait
     * that still lasts.
     */
    private void reportStall() {
        Stream<ConsumerProgress> waiting = delivery.all()
                .filter(each -> each.action()
                        .filter(last -> last.is(NextAction.Type.WAIT))
                        .isPresent());
        for (ConsumerProgress progress : Stream.concat(delivery.all().filter(ConsumerProgress::isOfLatestRun), waiting)
                .toList()) {
            Optional<Failure> failure = progress.action().flatMap(NextAction::failure);
            if (failure.isEmpty()) {
                continue;
            }
            if (failure.get().cause() instanceof MessageTooLargeException tooLarge) {
                subscriber.stalls().tooLarge(this, id(), delivery.place(), tooLarge);
            } else {
                subscriber.stalls().retrying(this, id(), progress.consumer(), failure.get());
            }
            return;
        }
    }

    private String id() {
        return event == null ? NO_ID : Call.idOf(event);
    }

    /** Finishes the job without an ack or nack. The connector delivers the message again, to this node or another. */
    private DeliveryJob.Next drop() {
        return DeliveryJob.Next.finish(() -> {
            subscriber.stalls().clear(this);
            window.drop(slot);
        });
    }

    /**
     * Records in the inbox that the event is skipped, and acks it. If the inbox fails, this throws, and the scheduler
     * runs the job again.
     */
    private DeliveryJob.Next skip() {
        delivery.skip();
        return ack();
    }

    /**
     * Acks the message in its partition's order. Does not wait for the ack, which Open Liberty may complete only with a
     * later offset commit.
     */
    private DeliveryJob.Next ack() {
        return DeliveryJob.Next.finish(inTurn(() -> {
            if (!window.followsDropped(slot)) {
                send(message::ack, subscriber::logResponse);
            }
            return CompletableFuture.completedFuture(null);
        }));
    }

    /**
     * Nacks the message. The aggregate's next event and all later acks wait for the nack, because it may stop the
     * connector. Such a connector fails the nack with its cause, and delivers the event again after a restart.
     */
    private DeliveryJob.Next nack(Throwable cause) {
        CompletableFuture<Void> passed = new CompletableFuture<>();
        AckWindow.Response nack = () -> {
            if (window.followsDropped(slot)) {
                passed.complete(null);
                return passed;
            }
            send(() -> message.nack(cause), failure -> {
                if (failure != null && Causes.of(failure).anyMatch(cause::equals)) {
                    subscriber.halt(cause);
                } else {
                    subscriber.logResponse(failure);
                    passed.complete(null);
                }
            });
            return passed;
        };
        return DeliveryJob.Next.finish(inTurn(nack), passed);
    }

    /**
     * Returns an action that queues an ack or nack behind those of all earlier messages, and then lets a revocation of
     * the partition proceed.
     */
    private Runnable inTurn(AckWindow.Response response) {
        subscriber.stalls().clear(this);
        return () -> {
            window.finish(slot, response);
            assignment.end();
        };
    }

    private static void send(Supplier<CompletionStage<Void>> response, Consumer<@Nullable Throwable> completed) {
        CompletableFuture.completedStage(response)
                .thenCompose(Supplier::get)
                .whenComplete((done, failure) -> completed.accept(failure));
    }
}
