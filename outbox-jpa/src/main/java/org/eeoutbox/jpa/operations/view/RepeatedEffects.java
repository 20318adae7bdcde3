package org.eeoutbox.jpa.operations.view;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.eeoutbox.internal.consumer.ParkingChannel;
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

    record Warning(String consumer, String text) {}

    List<Warning> warnings(Session session) throws SQLException {
        List<Entry> all = session.sql().unlessDenied(any -> session.consumers().ofRelays(), List.of());
        Map<String, Boolean> local = new HashMap<>();
        session.consumers()
                .subscriptions()
                .forEach(row -> local.merge(
                        row.subscription().channel(), row.subscription().local(), Boolean::logicalOr));
        List<Warning> warnings = new ArrayList<>();
        for (Entry consumer : all) {
            if (consumer.idempotent() || isRemoved(consumer, all)) {
                continue;
            }
            if (mayGetEvents(consumer, channel -> reads(consumer, channel))) {
                warnings.add(warning(consumer, ""));
            } else if (!local.getOrDefault(consumer.channel(), true)
                    && mayGetEvents(consumer, channel -> hasBroker(channel, local))) {
                // The tables do not say which topic or queue an incoming channel reads.
                warnings.add(warning(consumer, " That applies if the broker passes these events to its channel."));
            }
        }
        return warnings;
    }

    private static Warning warning(Entry consumer, String condition) {
        return new Warning(
                consumer.name(),
                "The consumer '" + consumer.name() + "' of the channel '" + consumer.channel()
                        + "' is not @Idempotent, so its effect happens again for each event that it takes, such as a second"
                        + " invoice or mail." + condition);
    }

    private static boolean hasBroker(String channel, Map<String, Boolean> local) {
        return !local.getOrDefault(channel, false)
                && ParkingChannel.parse(channel).isEmpty();
    }

    /** While no consumer of a channel runs, its nodes may only be down. */
    private static boolean isRemoved(Entry consumer, List<Entry> all) {
        return !consumer.running()
                && all.stream()
                        .anyMatch(other -> other.running() && other.channel().equals(consumer.channel()));
    }

    private boolean mayGetEvents(Entry consumer, Predicate<String> from) {
        if (first.next().isPresent()) {
            return criteria.channel().map(from::test).orElse(true)
                    && criteria.consumer().map(consumer.name()::equals).orElse(true)
                    && criteria.type().map(consumer::mayTake).orElse(true);
        }
        return first.items().stream()
                .map(ListedEvent::stored)
                .anyMatch(event -> from.test(event.aggregate().channel()) && consumer.mayTake(event.type()));
    }

    private static boolean reads(Entry consumer, String channel) {
        return channel.equals(consumer.channel()) || channel.equals(consumer.ownChannel());
    }
}
