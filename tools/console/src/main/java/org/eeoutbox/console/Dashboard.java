package org.eeoutbox.console;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.eeoutbox.console.Queries.Channel;
import org.eeoutbox.console.Queries.Channels;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.relay.RelayStatus;
import org.eeoutbox.operations.ChannelStatus;
import org.eeoutbox.operations.ChannelStatus.State;
import org.eeoutbox.operations.Count;

/**
 * The overview as the pages show it: consumers under their channels, and the counts for the navigation.
 *
 * @param troubled the number of channels and consumers that need attention
 */
record Dashboard(List<Group> groups, Count quarantined, int troubled) {

    /** A channel's own row and then its consumers'. One that this database only receives has no row of its own. */
    record Group(String channel, boolean outgoing, List<Row> rows) {}

    /** A consumer's status is that of its parked events. */
    record Row(Optional<String> consumer, ChannelStatus status, Optional<RelayStatus.Channel> node) {}

    static Dashboard of(Channels overview) {
        Map<String, List<Row>> rows = new TreeMap<>();
        Set<String> troubled = new HashSet<>();
        overview.stalledConsumers().forEach(stalled -> troubled.add(stalled.channel()));
        long quarantined = 0;
        boolean capped = false;
        // In the order of names, a channel precedes its consumers.
        for (Channel channel : overview.channels()) {
            ChannelStatus status = channel.status();
            Optional<ParkingChannel> parking = ParkingChannel.parse(status.name());
            rows.computeIfAbsent(parking.map(ParkingChannel::channel).orElse(status.name()), name -> new ArrayList<>())
                    .add(new Row(parking.map(ParkingChannel::consumer), status, channel.node()));
            quarantined += status.quarantined().value();
            capped |= status.quarantined().capped();
            if (needsAttention(channel)) {
                troubled.add(status.name());
            }
        }
        List<Group> groups = new ArrayList<>();
        rows.forEach(
                (name, own) -> groups.add(new Group(name, own.get(0).consumer().isEmpty(), own)));
        return new Dashboard(groups, new Count(quarantined, capped), troubled.size());
    }

    private static boolean needsAttention(Channel channel) {
        State state = channel.status().state();
        return (state != State.OK && state != State.EXTERNAL)
                || channel.node().flatMap(RelayStatus.Channel::problem).isPresent();
    }
}
