package org.eeoutbox.jpa.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.ReceivedEvent.Position;
import org.jspecify.annotations.NullMarked;

/**
 * Decides under which keys an event is stored.
 *
 * <p>A UUID that is unique only within its source gets a key that includes the source. Its bare key is stored too,
 * because older releases use only that one: it keeps old and new nodes from both processing the event. A marker says
 * that the keys per source decide. A bare key without the marker has an unknown source, and matches every source.
 *
 * <p>The marker is a row of {@code outbox_inbox_sequence}, since the application's role may not read
 * {@code outbox_inbox}. Retention keeps such a row at least as long as the key.
 */
@NullMarked
final class InboxKeys {

    private static final long MARKED = 1;

    private InboxKeys() {}

    /** Records a delivery, and checks its order if a position is given. */
    static Arrival receive(InboxTable table, ReceivedEvent event, Optional<Position> position) {
        ReceivedEvent key = event;
        if (event.idScope().isPresent() && isKeyedBySource(table, event)) {
            key = ReceivedEvent.of(event.id()
                    + '@'
                    + UUID.nameUUIDFromBytes(event.idScope().get().getBytes(UTF_8)));
        }
        return position.isPresent() ? table.receive(key, position.get()) : table.receive(key);
    }

    /** Advancing to 0 reads the marker under a lock; a plain query might see an older snapshot. */
    private static boolean isKeyedBySource(InboxTable table, ReceivedEvent event) {
        Position marker = new Position("keyed by source", "", event.id(), MARKED, OptionalLong.empty());
        return !table.receive(event, marker).isDuplicate()
                || table.advance(marker, 0).orElse(0) == MARKED;
    }
}
