package org.eeoutbox.relay.channel;

import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.Outboxed;
import org.eeoutbox.relay.consumer.ConsumerFacts;
import org.jspecify.annotations.NullMarked;

/**
 * Everything that the channels are planned from, as it is known after the discovery of types.
 *
 * @param events the marks of the event classes that the application appears to fire
 * @param eventsOfOthers the marks of a shared jar's remaining classes, and of those of the other WARs in the same EAR
 * @param users where the application itself sends to a channel or injects it, by channel
 */
@NullMarked
record DeploymentFacts(
        Config config,
        Set<Outboxed> events,
        Set<Outboxed> eventsOfOthers,
        ConsumerFacts consumers,
        Map<String, String> users,
        MessagingSupport messaging) {

    /**
     * What is known only once the beans exist.
     *
     * @param maps finds a configuration map by its identifier
     * @param takesDefaults whether the outbox can hand attributes to Reactive Messaging
     * @param consumers gives the names of a channel's enabled consumers
     * @param warnings takes what a broker binding warns of, which it may do at any time
     */
    record Late(
            Function<String, Map<String, Object>> maps,
            boolean takesDefaults,
            Function<String, Set<String>> consumers,
            Consumer<String> warnings) {}
}
