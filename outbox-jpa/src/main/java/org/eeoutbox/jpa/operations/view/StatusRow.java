package org.eeoutbox.jpa.operations.view;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.report.Reception;
import org.eeoutbox.internal.report.Registry;
import org.eeoutbox.jpa.store.presence.ReportedNode;
import org.eeoutbox.jpa.store.presence.SubscriptionTable.Row;

/**
 * A row of the status among its neighbours. A consumer's row has only its parked events, so it is empty while the consumer waits
 * behind its channel's backlog. It then refers to the channel's row.
 */
record StatusRow(ChannelFacts own, Index all) {

    /**
     * All rows of one status.
     *
     * @param subscriptions by the name of the consumer's row
     * @param troubled the names of the rows whose own events or reports need attention
     * @param hasTenantStores whether an application is known to have a database for each tenant
     */
    record Index(
            SortedMap<String, ChannelFacts> facts,
            SortedMap<String, Row> subscriptions,
            Set<String> troubled,
            Registry registry,
            boolean hasTenantStores) {}

    ReportedFacts reported() {
        return own.reported();
    }

    /** The channel and the consumer of a row of parked events. The row's name may be shortened, so reported names come first. */
    Optional<ParkingChannel> parkedFor() {
        return subscription()
                .map(row -> new ParkingChannel(
                        row.subscription().channel(), row.subscription().consumer()))
                .or(() -> ParkingChannel.parse(own.name()));
    }

    /** The row's channel as {@code @Incoming} and the configuration name it. */
    String channel() {
        return parkedFor().map(ParkingChannel::channel).orElse(own.name());
    }

    private Optional<Row> subscription() {
        return Optional.ofNullable(all.subscriptions().get(own.name()));
    }

    Optional<Registry.Clash> sharedName() {
        return all.registry().sharedName(own.name());
    }

    Optional<ReportedNode> failingPublisher() {
        return reported().destinations().values().stream()
                .filter(node -> node.report().failures().containsKey(own.name()))
                .findFirst();
    }

    /** Whether this is the row of a consumer that the running release lacks. */
    boolean isOfAbsentConsumer() {
        return parkedFor().isPresent() && reported().isRemoved();
    }

    /** Whether this is a broker's consumer that no node is known to feed. The tables show a local consumer's backlog. */
    boolean lacksEvidence() {
        return subscription().filter(row -> !row.subscription().local()).isPresent()
                && reported().nodesWith(Reception.RECEIVING).isEmpty()
                && reported().nodesWith(Reception.LOCAL).isEmpty();
    }

    /** Whether a consumer is absent for good: its channel is read without it, or no node has registered it lately. */
    boolean wasRemoved() {
        return isOfAbsentConsumer() && (!reported().ofChannel().isEmpty() || isGone());
    }

    private boolean isGone() {
        return subscription().filter(row -> !row.running()).isPresent();
    }

    /** The channel from which a running consumer gets its events, if these tables publish it. */
    Optional<ChannelFacts> source() {
        return isGone()
                ? Optional.empty()
                : parkedFor().map(parked -> all.facts().get(parked.channel()));
    }

    boolean hasLateSource() {
        return source().filter(channel -> channel.age().compareTo(OverviewQuery.MAX_LAG) > 0)
                .isPresent();
    }

    boolean hasTroubledSource() {
        return source().filter(channel -> channel.isBehind() || all.troubled().contains(channel.name()))
                .isPresent();
    }

    /** Whether the row's events go to consumers, and not to a broker. */
    boolean isDeliveredLocally() {
        return parkedFor().isPresent()
                || ownConsumers().anyMatch(row -> row.subscription().local());
    }

    Optional<String> bypassedConsumer() {
        return ownConsumers()
                .filter(row -> row.bypassed() && row.pause().isPresent())
                .map(row -> row.subscription().consumer())
                .findFirst();
    }

    private Stream<Row> ownConsumers() {
        return ParkingChannel.allOf(all.subscriptions(), own.name()).stream()
                .filter(row -> row.subscription().channel().equals(own.name()));
    }

    List<String> troubledConsumers() {
        return ParkingChannel.allOf(all.facts(), own.name()).stream()
                .filter(other -> all.troubled().contains(other.name()))
                .flatMap(other -> new StatusRow(other, all).parkedFor().stream())
                .filter(parked -> parked.channel().equals(own.name()))
                .map(ParkingChannel::consumer)
                .toList();
    }
}
