package org.eeoutbox.relay.delivery.call;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.RelayedEvent;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.RetryPolicy;
import org.eeoutbox.relay.consumer.TypedConsumer;
import org.eeoutbox.relay.delivery.isolation.CallAdmission;
import org.eeoutbox.relay.delivery.isolation.ConsumerIsolation;
import org.eeoutbox.relay.delivery.isolation.IsolationLog;
import org.eeoutbox.relay.delivery.park.ConsumerParking;
import org.eeoutbox.relay.delivery.park.ParkedCopy;
import org.eeoutbox.relay.delivery.route.Aggregates.Aggregate;
import org.eeoutbox.relay.delivery.route.Route;
import org.eeoutbox.relay.delivery.route.Routes;
import org.eeoutbox.relay.delivery.rules.ConsumerProgress;
import org.eeoutbox.relay.delivery.rules.EventOrigin;
import org.eeoutbox.relay.delivery.rules.Rules;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.Nullable;

/** Creates the deliveries of one channel's events and parked copies, and holds what they share. Thread-safe. */
public final class ChannelDeliveries {

    private final ConsumerChannel channel;
    private final Routes routes;
    private final CallFailureClassifier classifier;
    private final List<CallObserver> observers;
    private final List<Recipient> recipients;
    private final OnFailure onFailure;
    private final boolean preparesCalls;
    private final PauseCheck pauseCheck;
    private final CopiesForOthers copiesForOthers;
    private final LongSupplier clock;
    private final LogLimiter limiter;

    /**
     * Creates the channel's recipients.
     *
     * @param observers a live list
     * @param wakeRelay is told the store and the shard of each new copy; without it nothing is parked, whatever {@code on-failure} says
     * @param admission limits the calls of its consumers
     */
    public ChannelDeliveries(
            ConsumerChannel channel,
            Routes routes,
            CallFailureClassifier classifier,
            List<CallObserver> observers,
            @Nullable BiConsumer<String, ShardId> wakeRelay,
            CallAdmission admission,
            LongSupplier nanoClock) {
        this.channel = channel;
        this.routes = routes;
        this.classifier = classifier;
        this.observers = observers;
        this.clock = nanoClock;
        this.limiter = new LogLimiter(nanoClock);
        this.pauseCheck = new PauseCheck(channel, routes);
        this.copiesForOthers = new CopiesForOthers(channel, limiter);
        ConsumerSettings settings = channel.settings();
        this.onFailure = settings.parks() && wakeRelay == null ? OnFailure.RETRY : settings.onFailure();
        this.preparesCalls = settings.preparesCalls()
                && !routes.hasTenants()
                && channel.consumers().stream().allMatch(TypedConsumer::canBePrepared);
        List<Recipient> all = new ArrayList<>();
        for (TypedConsumer consumer : channel.consumers()) {
            ConsumerParking parking =
                    settings.parks() && wakeRelay != null ? new ConsumerParking(consumer, wakeRelay) : null;
            var isolation = new ConsumerIsolation(
                    admission,
                    consumer.policy().isolation(),
                    new IsolationLog(channel.name(), consumer.name(), limiter));
            all.add(new Recipient(consumer, parking, isolation, classifier, observers, limiter));
        }
        this.recipients = List.copyOf(all);
    }

    /** A broker's message. If the reader fails, so does each run until it succeeds. */
    public Delivery received(Supplier<Envelope> reader) {
        return new EventDelivery(this, () -> routes.identify(reader.get()), null);
    }

    /** An event of a local channel, with the CloudEvents source of the application. */
    public Delivery local(LocalRow row, String source) {
        return new EventDelivery(this, () -> routes.identify(relayed(Envelope.of(row.event(), source))), row);
    }

    public ConsumerChannel channel() {
        return channel;
    }

    public Routes routes() {
        return routes;
    }

    public CallFailureClassifier classifier() {
        return classifier;
    }

    public LongSupplier clock() {
        return clock;
    }

    public PauseCheck pauseCheck() {
        return pauseCheck;
    }

    public CopiesForOthers copiesForOthers() {
        return copiesForOthers;
    }

    /** The channel's consumers, in the order in which they are called. */
    public List<Recipient> recipients() {
        return recipients;
    }

    /** Whether the next event's call may be prepared while a method runs. */
    boolean preparesCalls() {
        return preparesCalls;
    }

    /** Whether all consumers wait for a paused one, whose events cannot be parked. */
    public boolean isPaused() {
        if (onFailure != OnFailure.PARK) {
            for (Recipient each : recipients) {
                if (each.isPaused()) {
                    return true;
                }
            }
        }
        return false;
    }

    List<ConsumerProgress> newProgress(List<Recipient> consumers, EventOrigin source, @Nullable LocalRow row) {
        List<ConsumerProgress> progress = new ArrayList<>(consumers.size());
        for (Recipient each : consumers) {
            progress.add(newProgress(each.name(), each.consumer().policy(), source, row));
        }
        return progress;
    }

    /** Creates the progress that counts an event's failures outside any consumer, such as an unreadable message. */
    ConsumerProgress whole(EventOrigin source, @Nullable LocalRow row) {
        return newProgress("", channel.policy(), source, row);
    }

    private ConsumerProgress newProgress(
            String consumer, RetryPolicy policy, EventOrigin source, @Nullable LocalRow row) {
        return new ConsumerProgress(
                consumer, new Rules(source, onFailure, policy, Math::random), row == null ? 0 : row.attempts(), clock);
    }

    /** Marks an event as one whose order the relay has kept, so that the inbox waits for no predecessor. */
    static Envelope relayed(Envelope event) {
        return new Envelope(new RelayedEvent(event.metadata()), event.payload());
    }

    /** The copy to park for a consumer . */
    OutboxMessage copy(Recipient consumer, Envelope event, Aggregate aggregate, boolean takenElsewhere) {
        return ParkedCopy.of(
                Parking.channel(channel.name(), consumer.name()),
                event,
                aggregate,
                purpose(consumer, event.metadata(), takenElsewhere));
    }

    /** The header that says why a consumer gets a copy. */
    private Map.Entry<String, String> purpose(Recipient consumer, EventMetadata event, boolean takenElsewhere) {
        Optional<String> method = consumer.methodFor(event);
        if (method.isPresent()) {
            return Map.entry(ParkedCopy.METHOD, method.get());
        }
        for (Recipient other : recipients) {
            if (other.methodFor(event).isPresent()) {
                return Map.entry(ParkedCopy.TAKEN_BY, other.name());
            }
        }
        if (takenElsewhere) {
            return Map.entry(ParkedCopy.TAKEN_BY, ParkedCopy.FOR_OTHER_NODE);
        }
        return Map.entry(
                ParkedCopy.UNKNOWN_TO,
                ParkedCopy.names(recipients.stream().map(Recipient::name).toList()));
    }

    void consumed(Envelope message) {
        observers.forEach(observer -> ConsumerObservers.quietly(() -> observer.consumed(channel, message)));
    }

    /** Logs and counts an event of a retired tenant, which gets no call. */
    void drop(Route route) {
        String tenant = String.valueOf(route.owned().tenant());
        ConsumerLog.RETIRED.limited(
                limiter, tenant, null, channel.settings().nameOf(route.event()), channel.name(), tenant);
        observers.forEach(observer -> ConsumerObservers.quietly(() -> observer.dropped(channel.name())));
    }
}
