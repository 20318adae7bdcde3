package org.eeoutbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import jakarta.json.bind.annotation.JsonbCreator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.eeoutbox.internal.payload.Utf8;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.internal.tenant.TenantNames;

/**
 * What a consumer has to know of an event to process it once and in order. Immutable.
 *
 * @param id the event's id, the same at every delivery and unique in its scope; from 1 to {@value #MAX_ID} characters
 * @param position where the event stands among those of its aggregate; empty if it does not say
 * @param idScope the source within which the id, a UUID, is unique; empty if the id alone identifies the event
 */
public record ReceivedEvent(String id, Optional<Position> position, Optional<String> idScope) {

    /** The longest id, in characters. */
    public static final int MAX_ID = 255;

    private static final int MAX_SOURCE = 255;

    private static final Pattern OF_UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /**
     * A place among the events of one aggregate.
     *
     * @param source who counts, such as {@code /shop#orders}
     * @param aggregateType the type of the aggregate, may be empty
     * @param aggregateId the id of the aggregate
     * @param sequence the number of this event
     * @param previousSequence the number of the event that was published before it, 0 if there was none; empty if
     *     nobody says, when a gap cannot be seen
     */
    public record Position(
            String source, String aggregateType, String aggregateId, long sequence, OptionalLong previousSequence) {

        /**
         * Checks that nothing is missing.
         *
         * @param source not null
         * @param aggregateType not null
         * @param aggregateId not null
         * @param sequence any number
         * @param previousSequence not null
         * @throws NullPointerException if something is {@code null}
         */
        public Position {
            requireNonNull(source, "source");
            requireNonNull(aggregateType, "aggregateType");
            requireNonNull(aggregateId, "aggregateId");
            requireNonNull(previousSequence, "previousSequence");
        }
    }

    /**
     * Checks the id.
     *
     * @param id not null
     * @param position not null
     * @param idScope not null; empty unless the id is a UUID
     * @throws OutboxMessageException if it is blank, too long, or holds what no database keeps
     * @throws NullPointerException if something is {@code null}
     */
    @JsonbCreator
    public ReceivedEvent {
        requireNonNull(position, "position");
        if (requireNonNull(id, "id").isBlank() || id.length() > MAX_ID) {
            throw new OutboxMessageException("An event id has " + id.length() + " characters; the inbox accepts 1 to "
                    + MAX_ID + " that are not all blank.");
        }
        if (!isStorable(id)) {
            throw new OutboxMessageException(
                    "An event id contains the character U+0000 or an unpaired surrogate, which databases cannot store.");
        }
        if (requireNonNull(idScope, "idScope").isPresent()
                && !OF_UUID.matcher(id).matches()) {
            throw new OutboxMessageException("Only a UUID can have an id scope. Make the source a part of the id.");
        }
    }

    /**
     * An event that its id alone identifies.
     *
     * @param id not null
     * @param position not null
     * @throws OutboxMessageException if the id cannot be kept
     */
    public ReceivedEvent(String id, Optional<Position> position) {
        this(id, position, Optional.empty());
    }

    private static boolean isStorable(String text) {
        return text.indexOf('\0') < 0 && Utf8.canEncode(text);
    }

    /**
     * An event of which only the id is known.
     *
     * @param id its id
     * @return the event
     * @throws OutboxMessageException if the id cannot be kept
     */
    public static ReceivedEvent of(String id) {
        return new ReceivedEvent(id, Optional.empty());
    }

    /**
     * Reads the attributes of a CloudEvent 1.0 as the outbox sends it: {@code id}, {@code source} and {@code channel}
     * (which counts together with it), {@code subject} (the aggregate's id), {@code aggregatetype}, {@code sequence} and
     * {@code previoussequence}. Without a subject, or with a
     * sequence that is no number or a text that the inbox cannot keep, the event counts as one without an order. The
     * position of a {@linkplain org.eeoutbox.spi.Tenants tenant's} event has the tenant in front of the subject.
     *
     * <p>CloudEvents' ids are unique together with their source only. So an id that is no UUID has the source in front
     * here, and a UUID has it as its {@link #idScope}. The outbox's own events have no scope, so that they are still
     * recognised after {@code outbox.source} has changed. They are those with {@code aggregatetype}, and with
     * {@code schemaversion} or a UUID of version 7.
     *
     * @param attributes gives the value of an attribute by its bare name, such as {@code id}; {@code null} if there is
     *     none
     * @return the event; empty if it has no id
     * @throws OutboxMessageException if the id cannot be kept
     */
    public static Optional<ReceivedEvent> ofCloudEvent(UnaryOperator<String> attributes) {
        String id = attributes.apply("id");
        return id == null
                ? Optional.empty()
                : Optional.of(new ReceivedEvent(
                        unique(id, attributes.apply("source")), position(attributes), idScope(id, attributes)));
    }

    private static Optional<String> idScope(String id, UnaryOperator<String> attributes) {
        if (!OF_UUID.matcher(id).matches()) {
            return Optional.empty();
        }
        boolean fromOutbox = attributes.apply("aggregatetype") != null
                && (UUID.fromString(id).version() == 7 || attributes.apply("schemaversion") != null);
        return fromOutbox ? Optional.empty() : Optional.ofNullable(attributes.apply("source"));
    }

    private static String unique(String id, String source) {
        if (source == null
                || id.isBlank()
                || !isStorable(source)
                || OF_UUID.matcher(id).matches()) {
            return id;
        }
        String whole = source + ' ' + id;
        return whole.length() <= MAX_ID
                ? whole
                : UUID.nameUUIDFromBytes(whole.getBytes(UTF_8)).toString();
    }

    private static Optional<Position> position(UnaryOperator<String> attributes) {
        OptionalLong sequence = number(attributes.apply("sequence"));
        String subject = aggregateId(attributes);
        String channel = attributes.apply("channel");
        String source = orEmpty(attributes.apply("source")) + (channel == null ? "" : '#' + channel);
        String type = orEmpty(attributes.apply("aggregatetype"));
        if (sequence.isEmpty()
                || subject == null
                || subject.length() > OutboxMessage.MAX_AGGREGATE_ID
                || type.length() > OutboxMessage.MAX_AGGREGATE_TYPE
                || source.length() > MAX_SOURCE
                || !isStorable(subject + type + source)) {
            return Optional.empty();
        }
        OptionalLong previous = number(attributes.apply("previoussequence"));
        return Optional.of(new Position(source, type, subject, sequence.getAsLong(), previous));
    }

    /** A tenant-aware outbox stores and counts the qualified id, and ends its source with the tenant. */
    private static String aggregateId(UnaryOperator<String> attributes) {
        String subject = attributes.apply("subject");
        String tenant = attributes.apply(TenantNames.ATTRIBUTE);
        return subject != null
                        && tenant != null
                        && orEmpty(attributes.apply("source")).endsWith(TenantNames.source("", tenant))
                ? QualifiedId.of(tenant, subject).stored()
                : subject;
    }

    private static String orEmpty(String text) {
        return text == null ? "" : text;
    }

    private static OptionalLong number(String text) {
        try {
            return text == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(text));
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }
}
