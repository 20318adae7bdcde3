package org.eeoutbox.relay.channel;

import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.relay.consumer.ConsumerPlan;
import org.eeoutbox.relay.consumer.IncomingChannel;
import org.jspecify.annotations.NullMarked;

/**
 * Everything that is decided about one channel. Immutable.
 *
 * @param outgoing empty if this node's relay does not serve the channel
 * @param consumers empty if the outbox calls no method of the channel
 * @param untyped the incoming channel of {@code @Idempotent} methods that Reactive Messaging calls
 * @param problem what fails the deployment
 */
@NullMarked
record ChannelPlan(
        String name,
        Optional<Outgoing> outgoing,
        Optional<ConsumerPlan> consumers,
        Optional<ChannelProperties> untyped,
        Optional<OutboxConfigurationException> problem) {

    /** How the relay hands an event on. */
    enum Transport {
        /** To consumers in this process. */
        LOCAL,
        /** To an emitter of Reactive Messaging. */
        EMITTER,
        /** To one of the outbox's own connectors, without Reactive Messaging. */
        DIRECT
    }

    /** How the relay serves a channel. A local one has no settings. */
    record Outgoing(Transport transport, Optional<ChannelSettings> settings) {

        static final Outgoing LOCAL = new Outgoing(Transport.LOCAL, Optional.empty());
    }

    /** A channel that the outbox has no part in. */
    static ChannelPlan of(String name) {
        return new ChannelPlan(name, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    ChannelPlan with(Outgoing changed) {
        return new ChannelPlan(name, Optional.of(changed), consumers, untyped, problem);
    }

    ChannelPlan with(ConsumerPlan changed) {
        return new ChannelPlan(name, outgoing, Optional.of(changed), untyped, problem);
    }

    ChannelPlan with(ChannelProperties changed) {
        return new ChannelPlan(name, outgoing, consumers, Optional.of(changed), problem);
    }

    ChannelPlan with(OutboxConfigurationException changed) {
        return new ChannelPlan(name, outgoing, consumers, untyped, Optional.of(changed));
    }

    /** Whether its consumers get their events from the relay, which may run on another node only. */
    boolean isLocal() {
        return consumers
                .filter(each -> each.source() == ConsumerPlan.Source.LOCAL)
                .isPresent();
    }

    /** Returns the channel's broker settings; empty unless this node's relay publishes the channel to a broker. */
    Optional<ChannelSettings> broker() {
        return outgoing.flatMap(Outgoing::settings);
    }

    /** The effective attributes of its outgoing and incoming messaging channels. */
    Stream<ChannelProperties> attributes(Config config) {
        return Stream.of(
                        broker().map(each -> each.properties(config)),
                        consumers.flatMap(ConsumerPlan::incoming).map(IncomingChannel::properties),
                        untyped)
                .flatMap(Optional::stream);
    }
}
