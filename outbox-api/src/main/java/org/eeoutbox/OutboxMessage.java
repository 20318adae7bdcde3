package org.eeoutbox;

import static java.util.Objects.requireNonNull;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eeoutbox.internal.payload.Utf8;
import org.eeoutbox.internal.reflect.AggregateIds;

/**
 * What is to be published: the payload and everything that describes it. Made by {@link #about(String, String)};
 * immutable.
 */
public final class OutboxMessage {

    /** The most characters that an aggregate type may have. */
    public static final int MAX_AGGREGATE_TYPE = 100;
    /** The most characters that an aggregate id may have. */
    public static final int MAX_AGGREGATE_ID = 255;
    /** The most characters that an event type may have. */
    public static final int MAX_TYPE = 255;
    /** The most characters that a channel's name may have. */
    public static final int MAX_CHANNEL = 100;
    /** The most characters that a content type may have. */
    public static final int MAX_CONTENT_TYPE = 100;

    /** The most characters that the names and values of all headers may have together, except in a parked copy. */
    public static final int MAX_HEADERS = 65_536;

    private final String aggregateType;
    private final String aggregateId;
    private final String type;
    private final int version;
    private final boolean ordered;
    private final String channel;
    private final String contentType;
    private final byte[] payload;
    private final Map<String, String> headers;
    private final Instant availableAt;
    private final Duration delay;
    private final boolean cancellable;

    private OutboxMessage(Builder builder) {
        this.aggregateType = MessageChecks.text("aggregate type", builder.aggregateType, MAX_AGGREGATE_TYPE);
        this.aggregateId = MessageChecks.text("aggregate id", builder.aggregateId, MAX_AGGREGATE_ID);
        this.type = MessageChecks.text("event type", builder.type, MAX_TYPE);
        this.version = builder.version;
        MessageChecks.version(type, version);
        this.ordered = builder.ordered;
        this.channel = builder.channel == null ? null : MessageChecks.text("channel", builder.channel, MAX_CHANNEL);
        this.contentType = MessageChecks.text("content type", builder.contentType, MAX_CONTENT_TYPE);
        this.payload = builder.payload;
        this.headers = builder.headers.isEmpty()
                ? Collections.emptyMap()
                : Collections.unmodifiableMap(new TreeMap<>(builder.headers));
        this.delay = builder.delay;
        this.availableAt = delay == null ? builder.availableAt : MessageChecks.timeAfter(type, delay);
        this.cancellable = builder.cancellable;
        MessageChecks.headers(type, channel, headers);
        if (availableAt != null) {
            MessageChecks.delay(type, availableAt, ordered);
        } else if (cancellable) {
            throw new OutboxMessageException("The event of type '" + type + "' is cancellable, but has no time until"
                    + " which it can be cancelled. Call availableAt() or availableAfter().");
        }
    }

    /**
     * Begins a message about one aggregate.
     *
     * @param aggregateType the kind of thing, such as {@code "order"}
     * @param aggregateId which one of them
     * @return a builder that still needs {@link Builder#type(String)}
     */
    public static Builder about(String aggregateType, String aggregateId) {
        return new Builder(aggregateType, aggregateId);
    }

    /**
     * Begins a message about an aggregate whose id is not a {@code String}. The id gets the same text as an event's
     * {@link AggregateId}, so the message is ordered with that aggregate's fired events.
     *
     * @param aggregateType the kind of thing, such as {@code "order"}
     * @param aggregateId a UUID, an integer, an enum or a value object, as {@link AggregateId} describes
     * @return a builder that still needs {@link Builder#type(String)}
     * @throws OutboxMessageException if the id is null or of an unsupported type, or is the integer 0, which counts as not
     *     generated yet; pass {@code "0"} if that is a real id
     */
    public static Builder about(String aggregateType, Object aggregateId) {
        return about(aggregateType, AggregateIds.textOfAssigned(aggregateId));
    }

    /**
     * The kind of thing that the event is about.
     *
     * @return not blank
     */
    public String aggregateType() {
        return aggregateType;
    }

    /**
     * Which aggregate the event is about; the key of the published message.
     *
     * @return not blank
     */
    public String aggregateId() {
        return aggregateId;
    }

    /**
     * The name under which consumers know the event.
     *
     * @return not blank
     */
    public String type() {
        return type;
    }

    /**
     * The version of the payload's schema.
     *
     * @return 1 or more
     */
    public int version() {
        return version;
    }

    /**
     * Whether the event has a place in its aggregate's sequence.
     *
     * @return {@code true} if its order matters
     */
    public boolean ordered() {
        return ordered;
    }

    /**
     * The channel through which the event leaves.
     *
     * @return empty for the one that {@code outbox.default-channel} names
     */
    public Optional<String> channel() {
        return Optional.ofNullable(channel);
    }

    /**
     * The media type of the payload.
     *
     * @return not blank
     */
    public String contentType() {
        return contentType;
    }

    /**
     * The exact bytes to publish.
     *
     * @return a copy, or empty for a tombstone (a message without a body, by which a compacted topic forgets a key)
     */
    public Optional<byte[]> payload() {
        return Optional.ofNullable(payload).map(byte[]::clone);
    }

    /**
     * How large the payload is.
     *
     * @return its length in bytes; 0 for a tombstone
     */
    public int payloadSize() {
        return payload == null ? 0 : payload.length;
    }

    /**
     * What travels beside the payload.
     *
     * @return header values by name, sorted by name; unmodifiable
     */
    public Map<String, String> headers() {
        return headers;
    }

    /**
     * The headers that are published as CloudEvents extension attributes too.
     *
     * @return values by name; unmodifiable
     */
    public Map<String, String> extensions() {
        return Extensions.of(headers);
    }

    /**
     * Begins a changed copy.
     *
     * @return a builder with everything that this message has
     */
    public Builder toBuilder() {
        Builder copy =
                about(aggregateType, aggregateId).type(type).version(version).contentType(contentType);
        copy.ordered = ordered;
        copy.channel = channel;
        copy.payload = payload;
        copy.availableAt = availableAt;
        copy.delay = delay;
        copy.cancellable = cancellable;
        copy.headers.putAll(headers);
        return copy;
    }

    /**
     * When the event may leave.
     *
     * @return empty for at once; for an event with an {@link #availableAfter()} delay, an estimate by this JVM's clock
     */
    public Optional<Instant> availableAt() {
        return Optional.ofNullable(availableAt);
    }

    /**
     * How long after it is appended the event becomes due.
     *
     * @return empty if it is due at once or at a fixed time
     */
    public Optional<Duration> availableAfter() {
        return Optional.ofNullable(delay);
    }

    /**
     * Whether {@link OutboxSchedule} can cancel the event until it is due.
     *
     * @return {@code true} only if it has an {@link #availableAt()}
     */
    public boolean cancellable() {
        return cancellable;
    }

    /**
     * Whether all parts are the same, the bytes of the payload included.
     *
     * @param other may be null
     */
    @Override
    public boolean equals(Object other) {
        return other instanceof OutboxMessage message
                && parts().equals(message.parts())
                && Arrays.equals(payload, message.payload);
    }

    @Override
    public int hashCode() {
        return 31 * parts().hashCode() + Arrays.hashCode(payload);
    }

    private List<Object> parts() {
        return Arrays.asList(
                aggregateType,
                aggregateId,
                type,
                version,
                ordered,
                channel,
                contentType,
                headers,
                delay == null ? availableAt : delay,
                cancellable);
    }

    /**
     * Names the event without its payload and headers, so that it may be logged.
     *
     * @return aggregate, type and size
     */
    @Override
    public String toString() {
        return "OutboxMessage[" + aggregateType + " " + aggregateId + ", " + type + " v" + version + ", "
                + payloadSize() + " bytes]";
    }

    /** Collects the parts of an {@link OutboxMessage}. Not safe for use by several threads. */
    public static final class Builder {

        private final String aggregateType;
        private final Map<String, String> headers = new TreeMap<>();
        private String aggregateId;
        private String type;
        private int version = 1;
        private boolean ordered = true;
        private String channel;
        private String contentType = "application/json";
        private byte[] payload;
        private Instant availableAt;
        private Duration delay;
        private boolean cancellable;

        private Builder(String aggregateType, String aggregateId) {
            this.aggregateType = aggregateType;
            this.aggregateId = aggregateId;
        }

        /**
         * Sets the name under which consumers know the event; required.
         *
         * @param type such as {@code "order.placed"}
         * @return this
         */
        public Builder type(String type) {
            this.type = type;
            return this;
        }

        /**
         * Replaces the aggregate's id, for a copy that is about another aggregate of the same type.
         *
         * @param aggregateId 1 to {@value OutboxMessage#MAX_AGGREGATE_ID} characters
         * @return this builder
         */
        public Builder aggregateId(String aggregateId) {
            this.aggregateId = aggregateId;
            return this;
        }

        /**
         * Replaces the aggregate's id with one that is not a {@code String}.
         *
         * @param aggregateId as for {@link OutboxMessage#about(String, Object)}
         * @return this builder
         * @throws OutboxMessageException if that method refuses the id
         */
        public Builder aggregateId(Object aggregateId) {
            return aggregateId(AggregateIds.textOfAssigned(aggregateId));
        }

        /**
         * Sets the version of the payload's schema; 1 if not set.
         *
         * @param version 1 or more
         * @return this
         */
        public Builder version(int version) {
            this.version = version;
            return this;
        }

        /**
         * Gives up the event's place in its aggregate's sequence, and the lock that a place costs.
         *
         * @return this
         */
        public Builder unordered() {
            this.ordered = false;
            return this;
        }

        /**
         * Lets the event leave at a time and not at once. The time is compared with the database's clock; events leave
         * within about a second after it. Only for an {@link #unordered()} event.
         *
         * @param time when, from 1970 to the end of 9999; in the past means at once
         * @return this
         */
        public Builder availableAt(Instant time) {
            this.availableAt = requireNonNull(time, "time");
            this.delay = null;
            return this;
        }

        /**
         * Delays the event, in place of an {@link #availableAt(Instant)} time. The due time is computed by the database's
         * clock, so this JVM's may be wrong. Only for an {@link #unordered()} event.
         *
         * @param delay counts from the call that appends the message; zero or less means at once
         * @return this
         */
        public Builder availableAfter(Duration delay) {
            this.delay = requireNonNull(delay, "delay");
            return this;
        }

        /**
         * Lets {@link OutboxSchedule#cancel(OutboxMessage)} cancel the event until its {@link #availableAt(Instant)} time.
         * Relays of releases without this method do not publish such an event.
         *
         * @return this
         */
        public Builder cancellable() {
            this.cancellable = true;
            return this;
        }

        /**
         * Sets the channel through which the event leaves; the default channel if not set.
         *
         * @param channel a channel of the outbox
         * @return this
         */
        public Builder channel(String channel) {
            this.channel = requireNonNull(channel, "channel");
            return this;
        }

        /**
         * Sets the media type of the payload; {@code application/json} if not set.
         *
         * @param contentType such as {@code "text/plain"}
         * @return this
         */
        public Builder contentType(String contentType) {
            this.contentType = contentType;
            return this;
        }

        /**
         * Sets the exact bytes to publish; without a call the message is a tombstone.
         *
         * @param payload the bytes; copied
         * @return this
         */
        public Builder payload(byte[] payload) {
            this.payload = payload.clone();
            return this;
        }

        /**
         * Sets a JSON text as the payload, stored in UTF-8.
         *
         * @param json the text, taken as it is
         * @return this
         * @throws OutboxPayloadException if the text contains half of a surrogate pair, which has no UTF-8 form
         */
        public Builder json(String json) {
            if (!Utf8.canEncode(json)) {
                throw new OutboxPayloadException(
                        "The JSON text of an outbox event contains an unpaired surrogate, which UTF-8 cannot encode.");
            }
            this.contentType = "application/json";
            this.payload = json.getBytes(StandardCharsets.UTF_8);
            return this;
        }

        /**
         * Adds a header that travels beside the payload; all of them have at most {@link #MAX_HEADERS} characters.
         *
         * @param name letters, digits, {@code . _ -}, at most 100; not {@code content-type}, which comes from the
         *     payload, and not beginning with {@code ce_}, which is CloudEvents' own
         * @param value any text
         * @return this
         * @throws OutboxMessageException if the name or the value is not acceptable
         */
        public Builder header(String name, String value) {
            MessageChecks.header(requireNonNull(name, "name"), value);
            headers.put(name, value);
            return this;
        }

        /**
         * Adds a header that is also published as a CloudEvents extension attribute: on Kafka, {@code tenant} and
         * {@code ce_tenant}. The header {@code outbox_extensions} lists such names.
         *
         * @param name 1 to 20 lower-case letters and digits; not a built-in attribute such as {@code id}
         * @param value text without control characters
         * @return this builder
         * @throws OutboxMessageException if the name or the value is invalid
         */
        public Builder extension(String name, String value) {
            Extensions.check(requireNonNull(name, "name"), value);
            header(name, value);
            Extensions.list(name, headers);
            return this;
        }

        /**
         * Checks the parts and makes the message.
         *
         * @return the message
         * @throws OutboxMessageException if a part is missing or not acceptable
         */
        public OutboxMessage build() {
            return new OutboxMessage(this);
        }
    }
}
