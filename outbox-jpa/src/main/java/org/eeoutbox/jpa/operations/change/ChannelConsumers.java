package org.eeoutbox.jpa.operations.change;

import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.jpa.operations.audit.Decision;
import org.eeoutbox.jpa.operations.tables.Copies;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.store.presence.ConsumerDirectory.Entry;
import org.eeoutbox.operations.AffectedConsumers;
import org.eeoutbox.operations.AggregateKey;

/**
 * Names the consumers that an operation affects. An event's error names one consumer, but unless the event is parked, all consumers
 * of its channel share the row. A consumer counts however long ago it was reported, since its nodes may only be down.
 */
public final class ChannelConsumers {

    private final List<Entry> reported;

    private ChannelConsumers(List<Entry> reported) {
        this.reported = reported;
    }

    public static ChannelConsumers read(Session session) throws SQLException {
        return new ChannelConsumers(session.consumers().all());
    }

    /** The consumers of the events that are stored on a channel. */
    public AffectedConsumers of(String channel) {
        ParkingChannel parked = ParkingChannel.parse(channel).orElse(null);
        if (parked == null) {
            String explanation = "This affects all consumers of the channel '" + channel + "'" + listing(channel);
            return new AffectedConsumers(channel, List.copyOf(names(channel)), isComplete(channel), explanation);
        }
        // The channel's name may have been shortened.
        ParkingChannel whole = reported.stream()
                .filter(each -> each.ownChannel().equals(channel))
                .map(each -> new ParkingChannel(each.channel(), each.name()))
                .findFirst()
                .orElse(parked);
        return new AffectedConsumers(
                channel,
                List.of(whole.consumer()),
                /* complete= */ true,
                "This affects events of the channel '" + whole.channel() + "' that are parked for the consumer '"
                        + whole.consumer() + "'.");
    }

    /**
     * Adds to a discard or a skip which consumers do not get the event, or that they are unknown.
     *
     * @param participle such as "deleted"
     * @param processedBy the consumers that are known to have processed it
     */
    public Decision explainLoss(Decision decision, String participle, List<String> processedBy) {
        AggregateKey aggregate = decision.aggregate();
        if (!decision.done() || aggregate == null || Copies.isCopy(aggregate.channel())) {
            return decision;
        }
        Decision named = decision.followedBy(
                "It is " + participle + " for all consumers of the channel" + listing(aggregate.channel()));
        return processedBy.isEmpty()
                ? named
                : named.followedBy(
                        "It has already been processed by " + quoted(processedBy) + ", and that is not undone.");
    }

    /** Adds the consumers to a retry or a repair. No event is lost, so a channel without known consumers needs no remark. */
    public Decision explainChange(Decision decision) {
        AggregateKey aggregate = decision.aggregate();
        if (!decision.done() || aggregate == null || names(aggregate.channel()).isEmpty()) {
            return decision;
        }
        return decision.followedBy(of(aggregate.channel()).explanation());
    }

    /** Completes a sentence that ends in "all consumers of the channel". */
    private String listing(String channel) {
        Set<String> names = names(channel);
        if (names.isEmpty()) {
            return ", which are unknown.";
        }
        Set<String> absent = new TreeSet<>(names);
        on(channel).stream().filter(Entry::running).forEach(each -> absent.remove(each.name()));
        String text = ": " + quoted(names) + ".";
        if (!absent.isEmpty()) {
            text += " No node has reported " + quoted(absent) + " in the last " + Liveness.CONSUMER_VALIDITY.toMinutes()
                    + " minutes.";
        }
        return isComplete(channel) ? text : text + " Whether the channel has other consumers is unknown.";
    }

    private boolean isComplete(String channel) {
        return on(channel).stream().anyMatch(each -> each.running() && each.local());
    }

    private Set<String> names(String channel) {
        return new TreeSet<>(on(channel).stream().map(Entry::name).toList());
    }

    private List<Entry> on(String channel) {
        return reported.stream().filter(each -> each.channel().equals(channel)).toList();
    }

    private static String quoted(Collection<String> names) {
        return "'" + String.join("', '", names) + "'";
    }
}
