package org.eeoutbox.jpa.inbox;

import static org.eeoutbox.jpa.store.InboxKeyNames.BY_SOURCE;
import static org.eeoutbox.jpa.store.InboxKeyNames.BY_TENANT;
import static org.eeoutbox.jpa.store.InboxKeyNames.MARKED;
import static org.eeoutbox.jpa.store.InboxKeyNames.ofTenant;
import static org.eeoutbox.jpa.store.InboxKeyNames.scoped;

import java.util.Optional;
import java.util.OptionalLong;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.ReceivedEvent.Position;
import org.jspecify.annotations.NullMarked;

/**
 * Decides under which keys an event is stored.
 *
 * <p>A UUID that is unique only within its source gets a key that includes the source. The bare UUID is stored as a key
 * too, because stored rows may have only that key, and release 13 writes and reads it. A marker row
 * records that duplicates of this UUID are detected by the per-source keys. A bare key without a marker has an unknown
 * source, and matches every source.
 *
 * <p>A tenant's key is added in the same way. So tenants that share the table do not deduplicate each other's events,
 * while an event that was processed before there were tenants stays a duplicate.
 *
 * <p>The marker is a row of {@code outbox_inbox_sequence}, since the application's role may not read {@code
 * outbox_inbox}. Retention keeps such a row at least as long as the key.
 */
@NullMarked
final class InboxKeys {

    private InboxKeys() {}

    /**
     * Records a delivery, and checks its order if a position is given. If a tenant is given, duplicates are detected
     * among that tenant's events.
     */
    static Arrival receive(
            InboxTable table, ReceivedEvent event, Optional<Position> position, Optional<String> tenant) {
        ReceivedEvent key = decidingKey(table, event, tenant);
        return position.isPresent() ? table.receive(key, position.get()) : table.receive(key);
    }

    /**
     * Returns the key that decides whether the event is a duplicate, without storing it. Stores the less specific keys,
     * which lack the source or the tenant, and their markers.
     */
    static ReceivedEvent decidingKey(InboxTable table, ReceivedEvent event, Optional<String> tenant) {
        ReceivedEvent key = event.idScope().isPresent() && isMarked(table, event, marker(event))
                ? ReceivedEvent.of(scoped(event))
                : event;
        if (tenant.isPresent() && isMarked(table, key, tenantMarker(key.id()))) {
            key = ReceivedEvent.of(ofTenant(key.id(), tenant.get()));
        }
        return key;
    }

    private static Position marker(ReceivedEvent event) {
        return new Position(BY_SOURCE, "", event.id(), MARKED, OptionalLong.empty());
    }

    private static Position tenantMarker(String key) {
        return new Position(BY_TENANT, "", key, MARKED, OptionalLong.empty());
    }

    /**
     * Stores a key with its marker, and returns false if the key already existed without the marker. An existing marker
     * is read under a lock, by advancing it to 0, since a plain query might see an older snapshot.
     */
    static boolean isMarked(InboxTable table, ReceivedEvent event, Position marker) {
        return !table.receive(event, marker).isDuplicate()
                || table.advance(marker, 0).orElse(0) == MARKED;
    }
}
