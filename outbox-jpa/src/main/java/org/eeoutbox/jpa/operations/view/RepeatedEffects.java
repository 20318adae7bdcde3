package org.eeoutbox.jpa.operations.view;

import java.sql.SQLException;
import java.util.List;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.store.presence.ConsumerDirectory.Entry;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.ListedEvent;
import org.eeoutbox.operations.Page;

/**
 * Finds the consumers that process a replay's events again, because they have no inbox.
 *
 * @param first the replay's first events. If more follow, every consumer that the criteria allow counts.
 */
record RepeatedEffects(EventCriteria criteria, Page<ListedEvent> first) {

    List<Entry> consumers(Session session) throws SQLException {
        List<Entry> all = session.sql().unlessDenied(any -> session.consumers().ofRelays(), List.of());
        return all.stream()
                .filter(consumer -> !consumer.idempotent() && !isRemoved(consumer, all) && mayGetEvents(consumer))
                .toList();
    }

    static String warning(Entry consumer) {
        return "The consumer '" + consumer.name() + "' of the channel '" + consumer.channel()
                + "' is not @Idempotent, so its effect happens again for each event that it takes, such as a second"
                + " invoice or mail.";
    }

    /** While no consumer of a channel runs, its nodes may only be down. */
    private static boolean isRemoved(Entry consumer, List<Entry> all) {
        return !consumer.running()
                && all.stream()
                        .anyMatch(other -> other.running() && other.channel().equals(consumer.channel()));
    }

    private boolean mayGetEvents(Entry consumer) {
        if (first.next().isPresent()) {
            return criteria.channel().map(channel -> reads(consumer, channel)).orElse(true)
                    && criteria.consumer().map(consumer.name()::equals).orElse(true)
                    && criteria.type().map(consumer::mayTake).orElse(true);
        }
        return first.items().stream()
                .map(ListedEvent::stored)
                .anyMatch(event -> reads(consumer, event.aggregate().channel()) && consumer.mayTake(event.type()));
    }

    private static boolean reads(Entry consumer, String channel) {
        return channel.equals(consumer.channel()) || channel.equals(consumer.ownChannel());
    }
}
