package org.eeoutbox.relay.delivery.broker;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.delivery.batch.Joinable;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.route.Affinity;
import org.eeoutbox.relay.delivery.route.StoreGate;
import org.eeoutbox.relay.delivery.rules.Action;
import org.eeoutbox.relay.delivery.rules.Verdict.Failure;
import org.eeoutbox.relay.delivery.schedule.CallTimeoutException;
import org.eeoutbox.relay.delivery.schedule.Job;
import org.eeoutbox.relay.delivery.schedule.Watch;
import org.jspecify.annotations.Nullable;

/** Carries out the actions for one message of a connector, until it is acked, nacked or dropped. Its runs follow each other. */
final class MessageTask implements Joinable, StoreGate.Task {

    /** After a stop nothing is retried. The job only has to stay in its lane, so that its successors wait too. */
    private static final Job.Next STAY =
            Job.Next.retryAfter(Duration.ofSeconds(30).toNanos());

    private final ChannelSubscriber subscriber;
    private final AckWindow window;
    private final Message<?> message;
    private final Assignment assignment;
    private final Delivery delivery;
    private final String id;
    private final Object lane;
    private final AckWindow.Slot slot;
    private final InPlaceRetries retries = new InPlaceRetries();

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
        this.id = event == null ? "without id" : Call.idOf(event);
        this.lane = subscriber.laneOf(event, delivery.affinity());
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
    public Affinity affinity() {
        return assignment.isRevoked() ? Affinity.NONE : delivery.affinity();
    }

    @Override
    public int batchable(int most) {
        return 1;
    }

    @Override
    public Optional<Share> join(int events) {
        return delivery.outstanding()
                .filter(each -> mayStart() && assignment.begin())
                .map(each -> new Share(List.of(each), assignment::isRevoked, assignment::end));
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
    public Job.Next run(Watch watch) {
        if (!assignment.begin()) {
            return drop();
        }
        boolean responds = false;
        try {
            if (!mayStart()) {
                window.failed(slot);
                return assignment.isRevoked() ? drop() : STAY;
            }
            Set<String> notDue = retries.notDue(System.nanoTime());
            Map<String, Action> actions = delivery.run(watch.onlyWhile(() -> !assignment.isRevoked()), notDue);
            if (actions.values().stream().anyMatch(action -> action.is(Action.Type.RELEASE))) {
                return drop();
            }
            retries.record(notDue, actions, System.nanoTime());
            Job.Next next = retries.isEmpty() ? ack() : retryOrGiveUp(actions);
            responds = next.finish() != null;
            return responds || !assignment.isRevoked() ? next : drop();
        } finally {
            if (!responds) {
                assignment.end();
            }
        }
    }

    private Job.Next retryOrGiveUp(Map<String, Action> latest) {
        if (!retries.hasFailure()) {
            return Job.Next.retryAfter(retries.untilDue(System.nanoTime()));
        }
        window.failed(slot);
        latest.entrySet().stream()
                .filter(each -> each.getValue().failure().isPresent())
                .findFirst()
                .or(retries::firstWait)
                .ifPresent(first -> subscriber
                        .stalls()
                        .retrying(
                                this,
                                id,
                                first.getKey(),
                                first.getValue().failure().orElseThrow()));
        if (subscriber.isStopped()) {
            return STAY;
        }
        Action last = retries.givenUp().orElse(null);
        if (last == null) {
            latest.values().stream()
                    .filter(action -> !action.givesUp())
                    .forEach(action -> action.failure()
                            .ifPresent(failure -> subscriber.log().retrying(id, action, failure)));
            return Job.Next.retryAfter(retries.untilDue(System.nanoTime()));
        }
        Failure failure = last.failure().orElseThrow();
        Job.Next next = last.is(Action.Type.SKIP) ? skip() : nack(failure.cause());
        subscriber.log().givenUp(id, last, failure);
        return next;
    }

    /** Sends no response. The connector delivers the message again, here or elsewhere. */
    private Job.Next drop() {
        return Job.Next.finish(() -> {
            subscriber.stalls().clear(this);
            window.drop(slot);
        });
    }

    /** If the inbox cannot be told, this throws, and the scheduler runs the job again. */
    private Job.Next skip() {
        delivery.skip();
        return ack();
    }

    /** Does not wait for the ack, which Open Liberty may complete only with a later offset commit. */
    private Job.Next ack() {
        return Job.Next.finish(inTurn(() -> {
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
    private Job.Next nack(Throwable cause) {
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
        return Job.Next.finish(inTurn(nack), passed);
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
