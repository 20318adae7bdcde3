package org.eeoutbox.relay.delivery.call;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.RelayedEvent;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.ConsumerSettings.UnknownTypes;
import org.eeoutbox.relay.consumer.Dispatcher;
import org.eeoutbox.relay.delivery.park.Hold;
import org.eeoutbox.relay.delivery.park.ParkedCopy;
import org.eeoutbox.relay.delivery.park.RecordedFailure;
import org.eeoutbox.relay.delivery.route.Aggregates.Aggregate;
import org.eeoutbox.relay.delivery.route.Route;
import org.eeoutbox.relay.delivery.route.Routes;
import org.eeoutbox.relay.delivery.rules.Attempts;
import org.eeoutbox.relay.delivery.rules.Source;
import org.eeoutbox.relay.delivery.rules.Verdict.Failure;
import org.jspecify.annotations.Nullable;

/** Creates the deliveries of one channel's events and parked copies, and holds what they share. Thread-safe. */
public final class ChannelDeliveries {

    private final String channel;
    private final Dispatcher dispatcher;
    private final Caller caller;
    private final Routes routes;
    private final Map<String, Hold> holds;
    private final OnFailure onFailure;
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);

    /** The holds are by consumer. Without them nothing is parked, whatever {@code on-failure} says. */
    public ChannelDeliveries(
            String channel, Dispatcher dispatcher, Caller caller, Routes routes, Map<String, Hold> holds) {
        this.channel = channel;
        this.dispatcher = dispatcher;
        this.caller = caller;
        this.routes = routes;
        this.holds = holds;
        ConsumerSettings settings = dispatcher.settings(channel);
        this.onFailure = settings.parks() && holds.isEmpty() ? OnFailure.RETRY : settings.onFailure();
    }

    /** A broker's message. If the reader fails, so does each run until it succeeds. */
    public Delivery received(Supplier<Envelope> reader) {
        return new EventDelivery(this, () -> routes.identify(reader.get()), null);
    }

    /** Takes a message's id and type from the headers that the channel names, if it does. */
    public Envelope identify(Envelope event) {
        return dispatcher.foreign(channel).identify(event);
    }

    /** An event of a local channel, with the CloudEvents source of the application. */
    public Delivery local(LocalRow row, String source) {
        return new EventDelivery(this, () -> routes.identify(relayed(Envelope.of(row.event(), source))), row);
    }

    /**
     * A parked copy, or an operator's request to reprocess an event.
     *
     * @param source the CloudEvents source of the application
     * @param honoured selects the recorded failures that take the place of the copy's first call
     */
    public Delivery parked(LocalRow copy, String consumer, String source, Predicate<Failure> honoured) {
        Optional<Failure> recorded = RecordedFailure.of(copy.event().message(), consumer)
                .filter(failure -> copy.isUntried() && honoured.test(failure));
        return new CopyDelivery(this, copy, consumer, source, recorded);
    }

    /** Why a parked event has to stay for another version of its consumer, if it has to. */
    public Optional<String> whyUnknown(String consumer, OutboxEvent parked) {
        if (isRequest(parked)) {
            return methodFor(consumer, parked).isPresent()
                    ? Optional.empty()
                    : Optional.of("It is to be reprocessed, and the consumer of the deployment that found it does not"
                            + " take its type.");
        }
        return Optional.ofNullable(parked.message().headers().get(ParkedCopy.METHOD))
                .filter(method -> dispatcher.settings(channel).unknownTypes() != UnknownTypes.SKIP)
                .filter(method -> methodFor(consumer, parked).isEmpty())
                .map(method -> "It was parked for " + method
                        + ", and the consumer of the deployment that found it does not take it.");
    }

    private Optional<String> methodFor(String consumer, OutboxEvent parked) {
        try {
            Envelope event = isRequest(parked)
                    ? requested(parked, /* source= */ "")
                    : new Envelope(ParkedCopy.metadata(parked.message().headers()), null);
            return dispatcher.methodFor(channel, consumer, identify(event).metadata());
        } catch (RuntimeException unreadable) {
            return Optional.of(consumer); // Its delivery fails with the cause.
        }
    }

    public String name() {
        return channel;
    }

    public Caller caller() {
        return caller;
    }

    public Routes routes() {
        return routes;
    }

    /** By consumer; empty unless the channel parks. */
    public Map<String, Hold> holds() {
        return holds;
    }

    List<String> consumers() {
        return dispatcher.consumers(channel);
    }

    boolean isLocal() {
        return dispatcher.isLocal(channel);
    }

    Turns turns(Source source, @Nullable LocalRow row) {
        int used = row == null ? 0 : row.attempts();
        // On any other channel, the mark would be a producer's header.
        Optional<UUID> request = Optional.ofNullable(source == Source.PARKED_COPY ? row : null)
                .map(LocalRow::event)
                .filter(ChannelDeliveries::isRequest)
                .map(OutboxEvent::id);
        return new Turns(caller, new Attempts(source, onFailure, dispatcher.retries(channel), used), row, request);
    }

    static boolean isRequest(OutboxEvent copy) {
        return ReprocessRequest.isMarked(copy.message().headers());
    }

    /** The event that a request to reprocess repeats, as it was received. */
    Envelope requested(OutboxEvent request, String source) {
        return ReprocessRequest.event(request, channel)
                .map(event -> Envelope.of(event, source))
                .orElseGet(() -> ParkedCopy.restore(request.message(), /* followsSkip= */ false));
    }

    void reportFailure() {
        dispatcher.reportFailure(channel);
    }

    /** Marks an event as one whose order the relay has kept, so that the inbox waits for no predecessor. */
    static Envelope relayed(Envelope event) {
        return new Envelope(new RelayedEvent(event.metadata()), event.payload());
    }

    /** The copy to park for a consumer, in the queue of an aggregate. */
    OutboxMessage copy(String consumer, Envelope event, Aggregate aggregate) {
        return ParkedCopy.of(Parking.channel(channel, consumer), event, aggregate, purpose(consumer, event.metadata()));
    }

    /** The header that says why a consumer gets a copy. */
    private Map.Entry<String, String> purpose(String consumer, EventMetadata event) {
        return takenBy(consumer, event)
                .map(method -> Map.entry(ParkedCopy.METHOD, method))
                .or(() -> holds.keySet().stream()
                        .filter(other -> takenBy(other, event).isPresent())
                        .findFirst()
                        .map(other -> Map.entry(ParkedCopy.TAKEN_BY, other)))
                .orElseGet(() -> Map.entry(ParkedCopy.UNKNOWN_TO, ParkedCopy.names(holds.keySet())));
    }

    private Optional<String> takenBy(String consumer, EventMetadata event) {
        return event.attribute("type").flatMap(type -> dispatcher.methodFor(channel, consumer, event));
    }

    void logParked(String consumer, Envelope event, UUID copy) {
        ConsumerLog.PARKED.limited(
                limiter, consumer, null, Call.idOf(event), channel, consumer, copy, Parking.channel(channel, consumer));
    }

    /**
     * Parks a delivered copy for the consumers that were added for its type after it was parked, and so have none of their own.
     * Returns false if an operator has removed or changed the copy meanwhile.
     */
    boolean handOver(LocalRow copy, String consumer, EventMetadata event) {
        OutboxMessage message = copy.event().message();
        boolean failsUnknown = dispatcher.settings(channel).unknownTypes() == UnknownTypes.FAIL;
        for (Map.Entry<String, Hold> other : holds.entrySet()) {
            Hold hold = other.getValue();
            boolean owed =
                    !other.getKey().equals(consumer) && ParkedCopy.mayBeOwedTo(message, other.getKey(), failsUnknown);
            String method = owed ? takenBy(other.getKey(), event).orElse(null) : null;
            if (method != null
                    && hold.park(copy.store(), ParkedCopy.forAnother(message, hold.channel(), method), copy.event())
                            .isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /** Moves a consumer's order check past an event that is skipped, if its successors would otherwise be rejected. */
    void drop(String consumer, Supplier<Route> event) {
        ConsumerSupport inbox = dispatcher.support();
        if (dispatcher.isIdempotent(channel, consumer) && inbox.rejectsGaps(consumer)) {
            Route route = event.get();
            route.scope().run(() -> inbox.drop(route.event().metadata(), consumer));
        }
    }
}
