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

/** Carries out the actions for one message of a connector, until it is acked, nacked or dropped. Its runs follow each other. */
final class MessageTask implements BatchableTask, StoreGate.Task {

    /** After a stop nothing is retried. The job only has to stay in its lane, so that its successors wait too. */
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

    /** Takes the message's place in the window. The event is null if the message cannot be read. */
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

    /** A revoked message is only dropped, and need not wait for its store. */
    @Override
    public StoreAffinity affinity() {
        return assignment.isRevoked() ? StoreAffinity.NONE : delivery;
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

    /** A revocation waits for the run, and for the ack or nack that follows it. */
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
            NextAction action = delivery.run(supervision.onlyWhile(() -> !assignment.isRevoked()));
            if (action.is(NextAction.Type.RELEASE)) {
                return drop();
            }
            DeliveryJob.Next next = action.is(NextAction.Type.ACK) ? ack() : retryOrGiveUp(action);
            responds = next.finish() != null;
            return responds || !assignment.isRevoked() ? next : drop();
        } finally {
            if (!responds) {
                assignment.end();
            }
        }
    }

    /** The message stays unacked while it is retried. */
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
                subscriber.log().givenUp(name(), action, failure);
                return next;
            }
            delivery.all().filter(ConsumerProgress::isOfLatestRun).forEach(this::logRetry);
        } else if (subscriber.isPaused()) {
            subscriber.stalls().clear(this);
        } else {
            reportUnparked();
        }
        return DeliveryJob.Next.retryAfter(action.delay().toNanos());
    }

    /** A message is postponed for a paused consumer only if it cannot be parked. A stop would wait for it in vain. */
    private void reportUnparked() {
        for (String consumer : subscriber.pausedConsumers()) {
            if (delivery.progressOf(consumer)
                    .action()
                    .filter(last -> last.is(NextAction.Type.POSTPONE))
                    .isPresent()) {
                window.failed(slot);
                subscriber.drain().giveUp();
                subscriber.log().unparked(name(), consumer);
            }
        }
    }

    private void logRetry(ConsumerProgress progress) {
        progress.action()
                .filter(action -> !action.givesUp())
                .ifPresent(action -> action.failure()
                        .ifPresent(failure -> subscriber.log().retrying(name(), progress.consumer(), action, failure)));
    }

    private String name() {
        return event == null ? NO_ID : subscriber.log().settings().nameOf(event);
    }

    /** Reports the first failure of the latest run, or else a wait that still lasts. */
    private void reportStall() {
        Stream<ConsumerProgress> waiting = delivery.all()
                .filter(each -> each.action()
                        .filter(last -> last.is(NextAction.Type.WAIT))
                        .isPresent());
        for (ConsumerProgress progress : Stream.concat(delivery.all().filter(ConsumerProgress::isOfLatestRun), waiting)
                .toList()) {
            Optional<Failure> failure = progress.action().flatMap(NextAction::failure);
            if (failure.isPresent()) {
                subscriber
                        .stalls()
                        .retrying(this, event == null ? NO_ID : Call.idOf(event), progress.consumer(), failure.get());
                return;
            }
        }
    }

    /** Sends no response. The connector delivers the message again, here or elsewhere. */
    private DeliveryJob.Next drop() {
        return DeliveryJob.Next.finish(() -> {
            subscriber.stalls().clear(this);
            window.drop(slot);
        });
    }

    /** If the inbox cannot be told, this throws, and the scheduler runs the job again. */
    private DeliveryJob.Next skip() {
        delivery.skip();
        return ack();
    }

    /** Does not wait for the ack, which Open Liberty may complete only with a later offset commit. */
    private DeliveryJob.Next ack() {
        return DeliveryJob.Next.finish(inTurn(() -> {
            if (!window.followsDropped(slot)) {
                send(message::ack, subscriber::logResponse);
            }
            return CompletableFuture.completedFuture(null);
        }));
    }

    /**
     * The aggregate's next event and all later acks wait for the nack, because it may stop the connector. Such a connector fails
     * the nack with its cause, and delivers the event again after a restart.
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

    /** Returns what sends a response after those of all earlier messages, and then ends the run for a revocation. */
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
