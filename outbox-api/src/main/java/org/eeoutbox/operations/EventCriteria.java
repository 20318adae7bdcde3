package org.eeoutbox.operations;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxOperationException;

/**
 * Which events. All that is set must hold, and texts must be equal: there are no patterns. Immutable; each method
 * returns another value.
 */
public final class EventCriteria {

    private static final int MAX_ERROR_KIND = 100;
    private static final int MAX_CONSUMER = 255;
    private static final Instant EARLIEST = Instant.EPOCH;
    private static final Instant LATEST = Instant.parse("9999-12-31T00:00:00Z");

    private final EventState state;
    private final String tenant;
    private final String channel;
    private final String consumer;
    private final String aggregateType;
    private final String aggregateId;
    private final String type;
    private final UUID id;
    private final String errorKind;
    private final Instant from;
    private final Instant until;
    private final boolean scheduled;
    private final boolean parked;

    private EventCriteria(Parts parts) {
        state = parts.state;
        tenant = parts.tenant;
        channel = parts.channel;
        consumer = parts.consumer;
        parked = parts.parked;
        aggregateType = parts.aggregateType;
        aggregateId = parts.aggregateId;
        type = parts.type;
        id = parts.id;
        errorKind = parts.errorKind;
        from = parts.from;
        until = parts.until;
        scheduled = parts.scheduled;
    }

    /**
     * All events in a state.
     *
     * @param state where to look
     * @return to be narrowed
     */
    public static EventCriteria in(EventState state) {
        Parts parts = new Parts();
        parts.state = requireNonNull(state, "state");
        return new EventCriteria(parts);
    }

    /**
     * Only events of a {@linkplain org.eeoutbox.spi.Tenants tenant}: those whose stored aggregate id begins with its name,
     * as in {@code acme/42}.
     *
     * @param tenant its name
     * @return narrower criteria
     * @throws OutboxOperationException if no tenant can have that name
     */
    public EventCriteria tenant(String tenant) {
        Parts parts = parts();
        parts.tenant = Texts.tenant(tenant);
        return new EventCriteria(parts);
    }

    /**
     * Only events of a channel, without those that are parked for its consumers.
     *
     * @param channel its name
     * @return narrower criteria
     * @throws OutboxOperationException if it is too long or has characters that databases refuse
     */
    public EventCriteria channel(String channel) {
        Parts parts = parts();
        parts.channel = Texts.storable("channel", channel, OutboxMessage.MAX_CHANNEL);
        return new EventCriteria(parts);
    }

    /**
     * Lets the {@linkplain #channel(String) channel} also match the events that are parked for its consumers. A name such as
     * {@code orders@billing} still matches only that consumer's.
     *
     * @return wider criteria, if they have a channel
     */
    public EventCriteria includeParked() {
        Parts parts = parts();
        parts.parked = true;
        return new EventCriteria(parts);
    }

    /**
     * Only events that are parked for a consumer or have its error. This implies {@link #includeParked}.
     *
     * @param consumer its name
     * @return other criteria
     * @throws OutboxOperationException if it is too long or has characters that databases refuse
     */
    public EventCriteria consumer(String consumer) {
        Parts parts = parts();
        parts.consumer = Texts.storable("consumer", consumer, MAX_CONSUMER);
        parts.parked = true;
        return new EventCriteria(parts);
    }

    /**
     * Only events about one kind of thing.
     *
     * @param aggregateType the kind
     * @return narrower criteria
     * @throws OutboxOperationException if it is too long or has characters that databases refuse
     */
    public EventCriteria aggregateType(String aggregateType) {
        Parts parts = parts();
        parts.aggregateType = Texts.storable("aggregate type", aggregateType, OutboxMessage.MAX_AGGREGATE_TYPE);
        return new EventCriteria(parts);
    }

    /**
     * Only events about things with an id.
     *
     * @param aggregateId the aggregate's id; together with a {@link #tenant(String)} as the application gives it, and
     *     otherwise as it is stored
     * @return narrower criteria
     * @throws OutboxOperationException if it is too long or has characters that databases refuse
     */
    public EventCriteria aggregateId(String aggregateId) {
        Parts parts = parts();
        parts.aggregateId = Texts.storable("aggregate id", aggregateId, OutboxMessage.MAX_AGGREGATE_ID);
        return new EventCriteria(parts);
    }

    /**
     * Only events about things with an id that is not a {@code String}.
     *
     * @param aggregateId the value of the events' {@link org.eeoutbox.AggregateId}; a tenant's aggregate also needs
     *     {@link #tenant(String)}
     * @return narrower criteria
     * @throws OutboxOperationException if the id is null or of an unsupported type
     */
    public EventCriteria aggregateId(Object aggregateId) {
        return aggregateId(Texts.aggregateId(aggregateId));
    }

    /**
     * Only events of a type.
     *
     * @param type such as {@code "order.placed"}
     * @return narrower criteria
     * @throws OutboxOperationException if it is too long or has characters that databases refuse
     */
    public EventCriteria type(String type) {
        Parts parts = parts();
        parts.type = Texts.storable("event type", type, OutboxMessage.MAX_TYPE);
        return new EventCriteria(parts);
    }

    /**
     * Only the event with an id.
     *
     * @param id the event's id
     * @return narrower criteria
     */
    public EventCriteria id(UUID id) {
        Parts parts = parts();
        parts.id = requireNonNull(id, "id");
        return new EventCriteria(parts);
    }

    /**
     * Only events whose last failure was of a kind.
     *
     * @param errorKind as {@link EventInfo.Failure#kind()} tells it
     * @return narrower criteria
     * @throws OutboxOperationException if it is too long or has characters that databases refuse, or if the state is one
     *     that knows no failures
     */
    public EventCriteria errorKind(String errorKind) {
        if (state != EventState.WAITING && state != EventState.QUARANTINED) {
            throw new OutboxOperationException("Events that are " + state.name().toLowerCase(java.util.Locale.ROOT)
                    + " have no error; select waiting or quarantined ones.");
        }
        Parts parts = parts();
        parts.errorKind = Texts.storable("error kind", errorKind, MAX_ERROR_KIND);
        return new EventCriteria(parts);
    }

    /**
     * Only events of a time: that at which a published event was published, a quarantined one was given up, or any other
     * one occurred ({@link EventInfo#since()}).
     *
     * @param from the first instant; {@link Instant#MIN} for no beginning
     * @param until the first instant that is too late; {@link Instant#MAX} for no end
     * @return narrower criteria
     * @throws OutboxOperationException if the time ends before it begins
     */
    public EventCriteria between(Instant from, Instant until) {
        if (!from.isBefore(until)) {
            throw new OutboxOperationException(
                    "The time range from " + from + " until " + until + " is empty; its start must be before its end.");
        }
        Parts parts = parts();
        parts.from = storable(from);
        parts.until = storable(until);
        return new EventCriteria(parts);
    }

    /**
     * Only events that were stored for a later time and have not failed. They are listed in the order in which they are due.
     *
     * @return narrower criteria
     * @throws OutboxOperationException if the state is not {@link EventState#WAITING}
     */
    public EventCriteria scheduled() {
        if (state != EventState.WAITING) {
            throw new OutboxOperationException("Events that are " + state.name().toLowerCase(java.util.Locale.ROOT)
                    + " are not scheduled; select waiting ones.");
        }
        Parts parts = parts();
        parts.scheduled = true;
        return new EventCriteria(parts);
    }

    /** What databases can hold ends before what an Instant can. */
    private static Instant storable(Instant time) {
        return time.isBefore(EARLIEST) ? EARLIEST : time.isAfter(LATEST) ? LATEST : time;
    }

    /**
     * Where to look.
     *
     * @return never null
     */
    public EventState state() {
        return state;
    }

    /**
     * The tenant.
     *
     * @return empty for any, or none
     */
    public Optional<String> tenant() {
        return Optional.ofNullable(tenant);
    }

    /**
     * The channel.
     *
     * @return empty for any
     */
    public Optional<String> channel() {
        return Optional.ofNullable(channel);
    }

    /**
     * The consumer.
     *
     * @return empty for any, or none
     */
    public Optional<String> consumer() {
        return Optional.ofNullable(consumer);
    }

    /**
     * Whether the channel matches its consumers' parked events too.
     *
     * @return {@code true} after {@link #includeParked()} or {@link #consumer(String)}
     */
    public boolean includesParked() {
        return parked;
    }

    /**
     * The kind of thing.
     *
     * @return empty for any
     */
    public Optional<String> aggregateType() {
        return Optional.ofNullable(aggregateType);
    }

    /**
     * The aggregate's id.
     *
     * @return empty for any
     */
    public Optional<String> aggregateId() {
        return Optional.ofNullable(aggregateId);
    }

    /**
     * The event's type.
     *
     * @return empty for any
     */
    public Optional<String> type() {
        return Optional.ofNullable(type);
    }

    /**
     * The event's id.
     *
     * @return empty for any
     */
    public Optional<UUID> id() {
        return Optional.ofNullable(id);
    }

    /**
     * The kind of the last failure.
     *
     * @return empty for any
     */
    public Optional<String> errorKind() {
        return Optional.ofNullable(errorKind);
    }

    /**
     * The first instant.
     *
     * @return empty for any time
     */
    public Optional<Instant> from() {
        return Optional.ofNullable(from);
    }

    /**
     * The first instant that is too late.
     *
     * @return empty for any time
     */
    public Optional<Instant> until() {
        return Optional.ofNullable(until);
    }

    /**
     * Whether only scheduled events match.
     *
     * @return {@code true} after {@link #scheduled()}
     */
    public boolean isScheduled() {
        return scheduled;
    }

    private Parts parts() {
        Parts parts = new Parts();
        parts.state = state;
        parts.tenant = tenant;
        parts.channel = channel;
        parts.consumer = consumer;
        parts.parked = parked;
        parts.aggregateType = aggregateType;
        parts.aggregateId = aggregateId;
        parts.type = type;
        parts.id = id;
        parts.errorKind = errorKind;
        parts.from = from;
        parts.until = until;
        parts.scheduled = scheduled;
        return parts;
    }

    private static final class Parts {
        private EventState state;
        private String tenant;
        private String channel;
        private String consumer;
        private boolean parked;
        private String aggregateType;
        private String aggregateId;
        private String type;
        private UUID id;
        private String errorKind;
        private Instant from;
        private Instant until;
        private boolean scheduled;
    }
}
