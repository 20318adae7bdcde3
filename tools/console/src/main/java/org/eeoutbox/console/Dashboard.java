package org.eeoutbox.console;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.eeoutbox.console.Queries.Channel;
import org.eeoutbox.console.Queries.Channels;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.operations.ChannelCounts;
import org.eeoutbox.internal.operations.NodeSummary;
import org.eeoutbox.internal.relay.RelayStatus;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.eeoutbox.operations.ChannelStatus;
import org.eeoutbox.operations.ChannelStatus.State;
import org.eeoutbox.operations.ConsumerPause;
import org.eeoutbox.operations.Count;

/**
 * The overview as the pages show it: consumers under their channels, and the counts for the navigation.
 *
 * @param troubled the number of channels and consumers that need attention
 * @param slowCalls the longest of each consumer on this node
 * @param destinations where the nodes publish each channel, such as {@code jms:orders}
 * @param stalledAt the events at which this node's consumers are stalled
 */
record Dashboard(
        List<Group> groups,
        Count quarantined,
        int troubled,
        List<ConsumerPause> pauses,
        List<SlowCall> slowCalls,
        Map<String, String> destinations,
        StalledEvents stalledAt) {

    /** From this age on, a status describes its backlog. */
    private static final Duration BACKLOG_AGE = Duration.ofSeconds(10);

    /**
     * A channel and its consumers.
     *
     * @param own empty if this database does not publish the channel
     * @param counts with the consumers' parked events; empty if all events stay in a broker
     * @param stalled whether its messages from a broker make no progress on this node
     * @param held whether the channel is stopped only because one of its consumers is paused
     * @param anyPaused whether one of its consumers is paused
     */
    record Group(
            String channel,
            Optional<Channel> own,
            Optional<ChannelCounts> counts,
            List<Row> rows,
            boolean stalled,
            boolean held,
            boolean anyPaused) {

        Urgency urgency() {
            List<Channel> stored = new ArrayList<>();
            own.ifPresent(stored::add);
            rows.forEach(row -> row.own().ifPresent(stored::add));
            if (stalled || stored.stream().anyMatch(Dashboard::isFailing)) {
                return Urgency.FAILING;
            }
            if (anyPaused || stored.stream().anyMatch(Dashboard::isDelayed)) {
                return Urgency.DELAYED;
            }
            return Urgency.NONE;
        }

        /** Whether to offer a retry. Waiting events that block no aggregate may only be scheduled. */
        boolean mayHaveFailed() {
            return counts.filter(all -> all.quarantined().value() > 0
                            || (all.blocked().value() > 0 && all.waiting().value() > 0))
                    .isPresent();
        }

        /** Whether the badges say it all. A status may explain why events wait although it is OK. */
        boolean isBrief() {
            return urgency() == Urgency.NONE
                    && (counts.isEmpty() || counts.get().waiting().value() == 0);
        }
    }

    /** The order of the channels on the page. */
    enum Urgency {
        FAILING,
        DELAYED,
        NONE
    }

    /**
     * A consumer.
     *
     * @param own its parked events; empty if it has never had any
     * @param registered whether a running node has it
     */
    record Row(String consumer, Optional<Channel> own, boolean registered, Optional<ConsumerPause> pause) {

        /** Whether to offer a retry. */
        boolean mayHaveFailed() {
            return own.map(Channel::status)
                    .filter(parked ->
                            parked.waiting().value() + parked.quarantined().value() > 0)
                    .isPresent();
        }
    }

    private static ChannelCounts sum(String name, List<Channel> channels) {
        return ChannelCounts.of(name, channels.stream().map(Channel::status).toList());
    }

    static Dashboard of(Channels overview) {
        Map<String, Channel> stored = new HashMap<>();
        Set<String> troubled = new HashSet<>();
        overview.stalledConsumers().forEach(stalled -> troubled.add(stalled.channel()));
        for (Channel channel : overview.channels()) {
            stored.put(channel.status().name(), channel);
            if (needsAttention(channel)) {
                troubled.add(channel.status().name());
            }
        }
        Map<String, ConsumerPause> pauses = new HashMap<>();
        overview.pausedConsumers()
                .forEach(pause -> pauses.put(Parking.channel(pause.channel(), pause.consumer()), pause));
        troubled.addAll(pauses.keySet());
        List<Group> groups = new ArrayList<>();
        names(overview).forEach((channel, consumers) -> {
            List<Row> rows = new ArrayList<>();
            List<Channel> counted = new ArrayList<>();
            Optional<Channel> own = Optional.ofNullable(stored.get(channel));
            own.ifPresent(counted::add);
            consumers.forEach((parking, consumer) -> {
                Optional<Channel> parked = Optional.ofNullable(stored.get(parking));
                parked.ifPresent(counted::add);
                boolean registered =
                        overview.consumers().getOrDefault(channel, List.of()).contains(consumer);
                rows.add(new Row(consumer, parked, registered, Optional.ofNullable(pauses.get(parking))));
            });
            Optional<ChannelCounts> counts = counted.isEmpty() ? Optional.empty() : Optional.of(sum(channel, counted));
            boolean stopped = own.isPresent() && own.get().status().state() == State.PAUSED;
            boolean anyPaused = rows.stream().anyMatch(row -> row.pause().isPresent());
            groups.add(new Group(
                    channel,
                    own,
                    counts,
                    rows,
                    overview.stalledConsumers().stream()
                            .anyMatch(each -> each.channel().equals(channel)),
                    stopped && anyPaused && !overview.pausedChannels().contains(channel),
                    anyPaused));
        });
        groups.sort(Comparator.comparing(Group::urgency));
        return new Dashboard(
                groups,
                sum("", overview.channels()).quarantined(),
                troubled.size(),
                overview.pausedConsumers(),
                longestOfEachConsumer(overview.slowCalls()),
                destinations(overview),
                new StalledEvents(overview.stalledConsumers()));
    }

    Dashboard withStalls(List<StalledConsumer> stalls) {
        return new Dashboard(groups, quarantined, troubled, pauses, slowCalls, destinations, new StalledEvents(stalls));
    }

    /** The running nodes are listed first. */
    private static Map<String, String> destinations(Channels overview) {
        Map<String, String> destinations = new HashMap<>();
        for (NodeSummary node : overview.nodes()) {
            node.publishes().forEach(each -> destinations.putIfAbsent(each.channel(), each.destination()));
        }
        return destinations;
    }

    /** The node lists the longest calls first. */
    private static List<SlowCall> longestOfEachConsumer(List<SlowCall> calls) {
        Map<String, SlowCall> longest = new LinkedHashMap<>();
        calls.forEach(call -> longest.putIfAbsent(Parking.channel(call.channel(), call.consumer()), call));
        return List.copyOf(longest.values());
    }

    /** Each channel's consumers, by the name of their parking channel. That may be shortened, so a registered name comes first. */
    private static Map<String, Map<String, String>> names(Channels overview) {
        Map<String, ParkingChannel> consumers = new HashMap<>();
        overview.consumers()
                .forEach((channel, names) -> names.forEach(
                        name -> consumers.put(Parking.channel(channel, name), new ParkingChannel(channel, name))));
        for (ConsumerPause pause : overview.pausedConsumers()) {
            consumers.put(
                    Parking.channel(pause.channel(), pause.consumer()),
                    new ParkingChannel(pause.channel(), pause.consumer()));
        }
        Map<String, Map<String, String>> channels = new TreeMap<>();
        for (Channel channel : overview.channels()) {
            String name = channel.status().name();
            ParkingChannel.parse(name)
                    .ifPresentOrElse(
                            parts -> consumers.putIfAbsent(name, parts), () -> channels.put(name, new TreeMap<>()));
        }
        consumers.forEach((parking, parts) -> channels.computeIfAbsent(parts.channel(), name -> new TreeMap<>())
                .put(parking, parts.consumer()));
        return channels;
    }

    private static boolean isFailing(Channel channel) {
        return channel.status().quarantined().value() > 0
                || channel.status().state() == State.UNSERVED
                || channel.node().flatMap(RelayStatus.Channel::problem).isPresent();
    }

    private static boolean isDelayed(Channel channel) {
        ChannelStatus status = channel.status();
        return needsAttention(channel)
                || (status.state() == State.OK && status.lag().compareTo(BACKLOG_AGE) >= 0);
    }

    private static boolean needsAttention(Channel channel) {
        State state = channel.status().state();
        return (state != State.OK && state != State.EXTERNAL)
                || channel.node().flatMap(RelayStatus.Channel::problem).isPresent();
    }
}
