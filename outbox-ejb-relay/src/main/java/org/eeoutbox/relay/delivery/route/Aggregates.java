package org.eeoutbox.relay.delivery.route;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.connector.AggregateGate;
import org.eeoutbox.internal.payload.Utf8;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.internal.tenant.TenantNames;

/** Determines the aggregate of a received event, whether or not an outbox has produced it. */
public final class Aggregates {

    /** The aggregate type of a record that no outbox has produced, whose key serves as the aggregate id. */
    private static final String KEY = "key";

    /** An aggregate's type and id, both of which fit the outbox's columns. */
    public record Aggregate(String type, String id) {

        /** The aggregate of this type and id that belongs to a tenant, in its stored form. */
        public Aggregate of(String tenant) {
            String name = TenantNames.whyInvalid(tenant).isEmpty() ? tenant : hash(tenant);
            return new Aggregate(type, QualifiedId.of(name, id).storedOrHashed());
        }
    }

    private static final Aggregate WITHOUT_KEY = new Aggregate("record", "without key");

    private Aggregates() {}

    /**
     * Returns an event's aggregate, qualified by its tenant. Empty for a record without a key, which no broker keeps in
     * order with any other.
     */
    public static Optional<Aggregate> of(EventMetadata event) {
        return withoutTenant(event).map(aggregate -> qualify(aggregate, event));
    }

    /** The aggregate under which the event is parked. */
    public static Aggregate ofCopy(EventMetadata event) {
        return qualify(withoutTenant(event).orElse(WITHOUT_KEY), event);
    }

    private static Aggregate qualify(Aggregate aggregate, EventMetadata event) {
        return event.tenant().map(aggregate::of).orElse(aggregate);
    }

    /** The aggregate that the event would have if it named no tenant. */
    public static Optional<Aggregate> withoutTenant(EventMetadata event) {
        Optional<String> type = event.attribute("aggregatetype");
        if (type.isPresent() && event.aggregateId().isPresent()) {
            return event.aggregateId()
                    .map(id -> new Aggregate(
                            fitting(type.get(), OutboxMessage.MAX_AGGREGATE_TYPE),
                            fitting(id, OutboxMessage.MAX_AGGREGATE_ID)));
        }
        return event.key()
                .or(() -> Optional.ofNullable(AggregateGate.keyOf(event)))
                .map(id -> new Aggregate(KEY, fitting(id, OutboxMessage.MAX_AGGREGATE_ID)));
    }

    /**
     * Returns the aggregate within which an event must stay in order. Empty for a record without a key, and for an
     * outbox's unordered event, which has no sequence.
     */
    public static Optional<Aggregate> ordering(EventMetadata event) {
        boolean unordered = event.attribute("aggregatetype").isPresent()
                && event.attribute("schemaversion").isPresent()
                && event.attribute("sequence").isEmpty();
        return unordered ? Optional.empty() : of(event);
    }

    public static boolean fits(String text, int length) {
        return !text.isBlank() && text.length() <= length && text.indexOf('\0') < 0 && Utf8.canEncode(text);
    }

    private static String fitting(String text, int length) {
        return fits(text, length) ? text : hash(text);
    }

    private static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
    }
}
