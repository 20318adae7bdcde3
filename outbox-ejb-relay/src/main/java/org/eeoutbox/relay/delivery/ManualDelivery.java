package org.eeoutbox.relay.delivery;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.relay.consumer.Dispatcher;
import org.eeoutbox.relay.delivery.call.Caller;
import org.eeoutbox.relay.delivery.call.ChannelDeliveries;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.call.LocalRow;
import org.eeoutbox.relay.delivery.local.LocalNacks;
import org.eeoutbox.relay.delivery.park.EmptyQueues;
import org.eeoutbox.relay.delivery.park.Hold;
import org.eeoutbox.relay.delivery.route.Routes;
import org.eeoutbox.relay.delivery.route.Tables;
import org.eeoutbox.relay.delivery.rules.Action;
import org.eeoutbox.relay.delivery.rules.Verdict.Failure;
import org.eeoutbox.relay.delivery.rules.Verdict.Kind;
import org.eeoutbox.relay.delivery.schedule.Watch;
import org.eeoutbox.relay.engine.ConsumerNack;
import org.eeoutbox.spi.OutboxStore.Claimed;

/**
 * The engine's delivery without its schedulers, for the test kit: each method makes one attempt on the calling thread, and
 * returns the first failure. Calls have no timeout, and the default store stands for all. Thread-safe.
 */
public final class ManualDelivery {

    private record Parked(ChannelDeliveries deliveries, String consumer) {}

    /** Postpones a row until the kit makes it due. */
    private static final Duration NEVER = Duration.ofDays(1);

    private final Tables store;
    private final Map<String, ChannelDeliveries> deliveries = new HashMap<>();
    private final Map<String, Parked> parked = new HashMap<>();

    /** Unless {@code parks} is set, a channel with {@code on-failure=park} fails like any other. */
    public ManualDelivery(Dispatcher dispatcher, Supplier<Parking> parking, boolean parks) {
        Routes routes = new Routes(dispatcher, parking, true);
        this.store = routes.defaultStore();
        for (String channel : dispatcher.channels()) {
            Map<String, Hold> holds = Hold.of(dispatcher, channel, (name, shard) -> {});
            ChannelDeliveries events = new ChannelDeliveries(
                    channel, dispatcher, Caller.once(dispatcher, channel, routes), routes, parks ? holds : Map.of());
            deliveries.put(channel, events);
            holds.forEach((consumer, hold) -> parked.put(hold.channel(), new Parked(events, consumer)));
        }
    }

    /** The channels of parked copies, whether or not this instance parks. */
    public Set<String> parkedChannels() {
        return Set.copyOf(parked.keySet());
    }

    /** Delivers an event that has no row in the outbox, to a channel that has consumers. */
    public Optional<Throwable> received(String channel, Envelope event) {
        ChannelDeliveries target = of(channel);
        return LocalNacks.reported(run(target.received(() -> target.identify(event))))
                .map(Failure::cause);
    }

    /** Delivers a row that the relay has claimed: a local event, or a parked copy. The kit skips every wait. */
    public Optional<ConsumerNack> claimed(Claimed claimed, String source) {
        LocalRow row = new LocalRow(claimed, store, EmptyQueues.unknown());
        String channel = claimed.event().channel();
        Parked copy = parked.get(channel);
        Delivery delivery = copy == null
                ? of(channel).local(row, source)
                : copy.deliveries().parked(row, copy.consumer(), source, recorded -> recorded.kind() != Kind.WAIT);
        return LocalNacks.of(run(delivery), /* inOwnStore= */ true).map(nack -> nack.delayedBy(NEVER));
    }

    private ChannelDeliveries of(String channel) {
        return requireNonNull(deliveries.get(channel), channel);
    }

    /** No queue drains meanwhile, so a delivery that is only postponed runs again at once, until it is parked. */
    private static Collection<Action> run(Delivery delivery) {
        Collection<Action> actions;
        do {
            actions = delivery.run(Watch.NONE, Set.of()).values();
        } while (!actions.isEmpty() && actions.stream().allMatch(action -> action.is(Action.Type.POSTPONE)));
        if (actions.stream().anyMatch(action -> action.is(Action.Type.RELEASE))) {
            throw new IllegalStateException("The event was removed or changed during its delivery.");
        }
        return actions;
    }
}
