package org.eeoutbox.jpa.operations.view;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.Subscription;
import org.eeoutbox.jpa.store.copies.SubscriptionTable.Row;
import org.eeoutbox.operations.ChannelStatus;
import org.eeoutbox.operations.ChannelStatus.State;
import org.eeoutbox.operations.Count;
import org.jspecify.annotations.Nullable;

/**
 * Completes each status with what the other rows show. A consumer's own channel has only its parked events, so it is empty while
 * the consumer starves behind its channel's backlog. Counts and ages stay those of the row itself.
 *
 * @param readings by channel name
 * @param consumers those that nodes have reported
 */
record ChannelRelations(Map<String, ChannelReading> readings, List<Row> consumers) {

    private static final String ALL_WELL = "No event is late, blocked or quarantined.";

    ChannelStatus complete(ChannelReading reading) {
        ChannelStatus own = reading.status();
        ChannelReading source = source(own.name());
        String related = source != null ? aboutSource(source, own.name()) : aboutConsumers(reading);
        String first = own.state() == State.OK ? summary(reading, related) : own.reason();
        String reason = join(join(first, reading.waits().notes()), related + bypassedPauses(own.name()));
        boolean starved =
                own.state() == State.OK && source != null && source.age().compareTo(OverviewQuery.MAX_LAG) > 0;
        return new ChannelStatus(
                own.name(),
                starved ? State.LAGGING : own.state(),
                reason.stripLeading(),
                own.pending(),
                own.waiting(),
                own.quarantined(),
                own.blocked(),
                own.oldest(),
                own.lag());
    }

    /** The text may end with an operator's own words. */
    private static String join(String text, String notes) {
        return notes.isEmpty() || text.isEmpty() || text.endsWith(".") ? text + notes : text + "." + notes;
    }

    /** The first sentence about a channel whose own state is OK. */
    private String summary(ChannelReading reading, String related) {
        if (reading.isBehind()) {
            return "It " + reading.backlog();
        }
        if (!related.isEmpty()) {
            return "";
        }
        return subscription(reading.status().name())
                        .filter(row -> !row.subscription().local())
                        .isPresent()
                ? "No parked event is late, blocked or quarantined. Events in the broker are not counted."
                : ALL_WELL;
    }

    private Optional<Row> subscription(String ownChannel) {
        return consumers.stream()
                .filter(row -> row.subscription().ownChannel().equals(ownChannel))
                .findFirst();
    }

    /** The channel from which a running consumer gets its events; null for any other row, or if these tables do not publish it. */
    private @Nullable ChannelReading source(String ownChannel) {
        Row reported = subscription(ownChannel).orElse(null);
        if (reported != null) {
            return reported.running() ? readings.get(reported.subscription().channel()) : null;
        }
        return ParkingChannel.parse(ownChannel)
                .map(parts -> readings.get(parts.channel()))
                .orElse(null);
    }

    private String aboutSource(ChannelReading source, String ownChannel) {
        ChannelStatus status = source.status();
        String subject = " Its channel '" + status.name() + "' ";
        if (status.state() == State.PAUSED) {
            return subject + "is paused, with " + status.pending() + " pending events.";
        }
        if (source.isBehind()) {
            return subject + source.backlog() + source.waits().slowCall() + parkedBeside(source, ownChannel);
        }
        if (status.state() == State.DEGRADED) {
            return subject + "has " + status.quarantined() + " quarantined and " + status.waiting()
                    + " waiting events.";
        }
        return "";
    }

    private String aboutConsumers(ChannelReading channel) {
        StringBuilder notes = new StringBuilder();
        for (Row row : consumers) {
            Subscription own = row.subscription();
            boolean stopsReceiving = !own.local() && !own.parks() && row.running() && !row.bypassed();
            if (stopsReceiving
                    && row.pause().isPresent()
                    && own.channel().equals(channel.status().name())) {
                notes.append(" Published events stay in the broker, because the consumer '" + own.consumer()
                        + "' is paused.");
            }
        }
        boolean delayed = channel.isBehind() && channel.status().state() != State.PAUSED;
        return notes + (delayed ? parkedBeside(channel, "") : "");
    }

    /** The consumers whose parked events may be taking a channel's threads. A paused one makes no calls. */
    private String parkedBeside(ChannelReading source, String except) {
        StringBuilder notes = new StringBuilder();
        for (ChannelReading each : readings.values()) {
            ChannelStatus parked = each.status();
            Count events = new Count(
                    parked.pending().value() + parked.waiting().value(),
                    parked.pending().capped() || parked.waiting().capped());
            if (events.value() > 0
                    && parked.state() != State.PAUSED
                    && !parked.name().equals(except)
                    && source.equals(source(parked.name()))) {
                String consumer = subscription(parked.name())
                        .map(row -> row.subscription().consumer())
                        .orElseGet(() -> ParkingChannel.parse(parked.name())
                                .orElseThrow()
                                .consumer());
                notes.append(" Events parked for the consumer '" + consumer + "': " + events + ".");
            }
        }
        return notes.toString();
    }

    private String bypassedPauses(String channel) {
        StringBuilder notes = new StringBuilder();
        for (Row row : consumers) {
            Subscription own = row.subscription();
            if (row.bypassed()
                    && row.pause().isPresent()
                    && (own.channel().equals(channel) || own.ownChannel().equals(channel))) {
                notes.append(" A deployment without the paused consumer '" + own.consumer()
                        + "' delivers the channel to its own consumers.");
            }
        }
        return notes.toString();
    }
}
