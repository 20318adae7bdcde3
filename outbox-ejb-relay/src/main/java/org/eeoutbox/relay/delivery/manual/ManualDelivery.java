package org.eeoutbox.relay.delivery.manual;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.consumer.ConsumerRegistry;
import org.eeoutbox.relay.delivery.call.CallFailureClassifier;
import org.eeoutbox.relay.delivery.call.ChannelDeliveries;
import org.eeoutbox.relay.delivery.call.CopyDelivery;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.call.LocalRow;
import org.eeoutbox.relay.delivery.call.Recipient;
import org.eeoutbox.relay.delivery.isolation.CallAdmission;
import org.eeoutbox.relay.delivery.park.EmptyQueues;
import org.eeoutbox.relay.delivery.park.RecordedFailure;
import org.eeoutbox.relay.delivery.route.Routes;
import org.eeoutbox.relay.delivery.route.StoreHandle;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Kind;
import org.eeoutbox.relay.delivery.rules.ConsumerProgress;
import org.eeoutbox.relay.delivery.rules.NextAction;
import org.eeoutbox.relay.delivery.schedule.CallSupervision;
import org.eeoutbox.relay.engine.SendResult;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.jspecify.annotations.NullMarked;

/**
 * Delivers events synchronously, for the test kit. Each method makes one attempt on the calling thread, and returns the
 * first failure. Calls have no timeout, no circuit breaker opens, and all tenants use the default store. Thread-safe.
 */
@NullMarked
public final class ManualDelivery {

    /** Is told of each consumer's failure, including one after which the event was parked. */
    @FunctionalInterface
    public interface FailureListener {
        /** {@code consumer} is empty if the event as a whole has failed, as an unreadable message does. */
        void failed(String consumer, Failure failure);
    }

    private record Parked(ChannelDeliveries deliveries, Recipient consumer) {}

    /** A retry delay that is long enough for a row to wait until the test kit makes it due. */
    private static final Duration NEVER = Duration.ofDays(1);

    private final StoreHandle store;
    private final Map<String, ChannelDeliveries> deliveries = new HashMap<>();
    private final Map<String, Parked> parked = new HashMap<>();

    /**
     * Sets up synchronous delivery for all channels.
     *
     * @param parks false to report failures even on channels with {@code on-failure=park}, instead of parking the
     *     events
     */
    public ManualDelivery(ConsumerRegistry registry, Supplier<Parking> parking, boolean parks) {
        Routes routes = new Routes(registry, parking, true, System::nanoTime);
        CallFailureClassifier classifier =
                new CallFailureClassifier(registry, routes, () -> false, /* repeats= */ false);
        this.store = routes.defaultStore();
        for (ConsumerChannel channel : registry.channels()) {
            ChannelDeliveries events = new ChannelDeliveries(
                    channel,
                    routes,
                    classifier,
                    List.of(),
                    parks ? (name, shard) -> {} : null,
                    CallAdmission.unlimited(System::nanoTime),
                    System::nanoTime);
            deliveries.put(channel.name(), events);
            if (channel.settings().parks()) {
                events.recipients()
                        .forEach(each ->
                                parked.put(Parking.channel(channel.name(), each.name()), new Parked(events, each)));
            }
        }
    }

    /** Returns the consumers' parking channels, whether or not this instance parks events. */
    public Set<String> parkedChannels() {
        return Set.copyOf(parked.keySet());
    }

    /** Delivers an event that has no row in the outbox, to a channel that has consumers. */
    public Optional<Throwable> received(String channel, Envelope event) {
        return received(channel, event, (consumer, failure) -> {});
    }

    /** Delivers an event that has no row in the outbox, and reports every consumer's failure to the listener. */
    public Optional<Throwable> received(String channel, Envelope event, FailureListener listener) {
        ChannelDeliveries target = of(channel);
        return run(target.received(() -> target.channel().identify(event)), listener)
                .failure()
                .map(Failure::cause);
    }

    /**
     * Delivers a row that the relay has claimed: a local event, or a parked copy. Waits that a consumer has requested
     * are skipped.
     */
    public SendResult claimed(Claimed claimed, String source) {
        return claimed(claimed, source, (consumer, failure) -> {});
    }

    /** Delivers a row that the relay has claimed, and reports every consumer's failure to the listener. */
    public SendResult claimed(Claimed claimed, String source, FailureListener listener) {
        LocalRow row = new LocalRow(claimed, store, EmptyQueues.unknown());
        String channel = claimed.event().channel();
        Parked copy = parked.get(channel);
        Delivery delivery = copy == null
                ? of(channel).local(row, source)
                : new CopyDelivery(
                        copy.deliveries(), copy.consumer(), row, source, recorded -> recorded.kind() != Kind.WAIT);
        SendResult result = run(delivery, listener).toResult();
        return result instanceof SendResult.Decided nack ? nack.delayedBy(NEVER) : result;
    }

    /** Whether a copy was parked after a permanent failure, so that its delivery quarantines it without a call. */
    public boolean awaitsQuarantine(Claimed copy) {
        return new LocalRow(copy, store, EmptyQueues.unknown()).isUntried()
                && RecordedFailure.of(copy.event().message(), /* consumer= */ "")
                        .filter(failure -> failure.kind() == Kind.PERMANENT)
                        .isPresent();
    }

    private ChannelDeliveries of(String channel) {
        return requireNonNull(deliveries.get(channel), channel);
    }

    /**
     * Runs a delivery until it is no longer postponed. Waiting between runs would be useless, since no parked events
     * drain meanwhile, so a postponed event ends up parked.
     */
    private static NextAction run(Delivery delivery, FailureListener listener) {
        NextAction action;
        do {
            delivery.all().forEach(ConsumerProgress::makeDue);
            action = delivery.run(CallSupervision.NONE);
        } while (action.is(NextAction.Type.POSTPONE));
        if (action.is(NextAction.Type.RELEASE)) {
            throw new IllegalStateException("The event was removed or changed during its delivery.");
        }
        delivery.all()
                .forEach(each -> each.lastFailure().ifPresent(failure -> listener.failed(each.consumer(), failure)));
        return action;
    }
}
