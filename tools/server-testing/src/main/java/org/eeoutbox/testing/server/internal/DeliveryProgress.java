package org.eeoutbox.testing.server.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.consumer.TypedConsumer;
import org.eeoutbox.testing.server.internal.EventJournal.Demand;
import org.eeoutbox.testing.server.internal.EventJournal.Results;
import org.eeoutbox.testing.server.internal.EventJournal.WatchedEvent;
import org.eeoutbox.testing.server.internal.StoredRow.State;

/**
 * Decides, at one moment, what a test still waits for. Empty tables are not enough: the event may be at a broker, or have
 * been discarded or taken by another deployment. So each consumer also needs a result on this node.
 *
 * <p>A failure ends the wait for its event, and for those that it blocks, once it has been stored.
 */
final class DeliveryProgress {

    private final ChannelConsumers consumers;
    private final Map<String, List<StoredRow>> rowsByEvent = new HashMap<>();
    private final Map<List<String>, StoredRow> blockers = new HashMap<>();
    private final Map<String, Results> results = new LinkedHashMap<>();
    private final Set<String> failingConsumers = new HashSet<>();

    private final List<WatchedEvent> due = new ArrayList<>();
    private final List<String> waiting = new ArrayList<>();
    private final List<String> stuck = new ArrayList<>();

    DeliveryProgress(List<Results> seen, ChannelConsumers consumers, OutboxTables tables) {
        this.consumers = consumers;
        Set<String> stores = new HashSet<>();
        for (Results each : seen) {
            results.put(each.event().id(), each);
            failingConsumers.addAll(each.failed());
            stores.add(each.event().store());
        }
        stores.forEach(store -> tables.unpublished(store).forEach(this::index));
        for (Results each : seen) {
            List<StoredRow> rows = rowsByEvent.getOrDefault(each.event().id(), List.of());
            if (isDue(each, rows, tables)) {
                due.add(each.event());
                rows.forEach(row -> checkRow(each.event(), row));
                checkConsumers(each, rows);
            }
        }
    }

    /** The test's events, without those that are scheduled for later or were cancelled. */
    List<WatchedEvent> due() {
        return due;
    }

    /** Describes the events that may yet be delivered. */
    List<String> waiting() {
        return waiting;
    }

    /** Describes the events that need an operator, although no consumer has failed on one of the test's events. */
    List<String> stuck() {
        return stuck;
    }

    private void index(StoredRow row) {
        rowsByEvent.computeIfAbsent(row.event(), any -> new ArrayList<>()).add(row);
        if (row.hasFailed() && row.queue() != null) {
            // A later row wins, since a skipped event stays quarantined and blocks nothing.
            blockers.put(row.queue(), row);
        }
    }

    private static boolean isDue(Results seen, List<StoredRow> rows, OutboxTables tables) {
        WatchedEvent event = seen.event();
        if (event.demand() != Demand.RESULTS_WHEN_DUE
                || !seen.processed().isEmpty()
                || !seen.failed().isEmpty()) {
            return true;
        }
        return rows.isEmpty()
                ? tables.isInHistory(event.store(), event.id())
                : rows.get(0).state() != State.SCHEDULED;
    }

    private void checkRow(WatchedEvent event, StoredRow row) {
        StoredRow cause = row.state() == State.BLOCKED ? blockers.getOrDefault(row.queue(), row) : row;
        if (cause.hasFailed() && (event.demand() == Demand.IDLE || isOwnFailure(cause))) {
            return;
        }
        String text = row.describe();
        if (!cause.equals(row)) {
            String advice = results.containsKey(cause.event())
                    ? ""
                    : " That was committed earlier, so give each test its own aggregate ids.";
            text += advice + "\n  " + cause.describe();
        }
        (cause.state() == State.QUARANTINED ? stuck : waiting).add(text);
    }

    private boolean isOwnFailure(StoredRow row) {
        Results seen = results.get(row.event());
        if (seen == null) {
            return false;
        }
        return row.channel().equals(seen.event().channel())
                ? !seen.failed().isEmpty()
                : seen.failed().contains(row.channel());
    }

    private void checkConsumers(Results seen, List<StoredRow> rows) {
        WatchedEvent event = seen.event();
        List<String> storedOn = rows.stream().map(StoredRow::channel).toList();
        if (event.demand() == Demand.IDLE || storedOn.contains(event.channel())) {
            return;
        }
        for (TypedConsumer consumer : consumers.of(event.channel())) {
            String key = ChannelConsumers.keyOf(consumer);
            if (!seen.processed().contains(key) && !storedOn.contains(key) && !failsInMemory(seen, consumer)) {
                waiting.add(notProcessed(event, consumer));
            }
        }
    }

    /** Without parking, a broker's failed message has no row, and neither have the messages that it blocks. */
    private boolean failsInMemory(Results seen, TypedConsumer consumer) {
        ConsumerChannel channel = consumer.channel();
        if (channel.settings().parks()) {
            return false;
        }
        List<String> keys =
                channel.consumers().stream().map(ChannelConsumers::keyOf).toList();
        boolean untouched = Collections.disjoint(keys, seen.processed()) && Collections.disjoint(keys, seen.failed());
        return untouched
                ? !Collections.disjoint(keys, failingConsumers)
                : seen.failed().contains(ChannelConsumers.keyOf(consumer));
    }

    private static String notProcessed(WatchedEvent event, TypedConsumer consumer) {
        String advice = consumer.channel().isLocal()
                ? "Check that nobody has discarded it, and that no other deployment uses these tables."
                : "Check that the channel reads the event's topic or queue, that no other node is in its group, and that no call hangs.";
        if (!consumer.channel().isLocal() && !consumer.channel().settings().parks()) {
            advice += " The channel does not park, so an earlier test's failing message can block it.";
        }
        return "Event " + event.id() + " has left the outbox, but the consumer '" + consumer.name() + "' of channel '"
                + consumer.channel().name() + "' has not processed it here. " + advice;
    }
}
