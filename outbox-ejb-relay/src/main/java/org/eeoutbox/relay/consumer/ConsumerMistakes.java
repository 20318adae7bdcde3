package org.eeoutbox.relay.consumer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.Mistake;

/** Finds the typed consumers that would run, but probably not as their authors expect. Immutable. */
public final class ConsumerMistakes {

    private final IncomingReader reader;

    public ConsumerMistakes(ConsumerFacts facts, Config config) {
        reader = IncomingReader.load(facts, config, Set.of(), false);
    }

    public List<Mistake> in(List<ConsumerPlan> plans) {
        List<Mistake> found = new ArrayList<>();
        for (ConsumerPlan plan : plans) {
            plan.subscription()
                    .flatMap(each -> sharedQueue(plan.channel(), each))
                    .ifPresent(found::add);
            for (ConsumerMethod method : plan.methods().keySet()) {
                method.signature()
                        .acknowledgment()
                        .flatMap(each -> ignoredStrategy(method, each))
                        .ifPresent(found::add);
            }
        }
        return found;
    }

    private Optional<Mistake> sharedQueue(String channel, IncomingChannel loopback) {
        return reader.inheritedQueue(loopback).map(attribute -> {
            ChannelProperties keys = loopback.properties();
            String queue = keys.value(attribute).orElseThrow();
            return new Mistake(
                    "The consumers of channel '" + channel + "' read the queue '" + queue
                            + "', to which this application"
                            + " publishes. If another service reads it too, each gets only a part of the events.",
                    "Publish to a topic, with '" + reader.outgoing(channel).key(attribute + "-type") + "=topic'."
                            + " To leave the queue to a message-driven bean, fire a second event on a channel without a connector; see 'From a JMS send to the outbox'.",
                    "and nobody else reads the queue, set '" + keys.prefix() + attribute + "=" + queue + "'");
        });
    }

    private static Optional<Mistake> ignoredStrategy(ConsumerMethod method, String strategy) {
        boolean idempotent = method.idempotentName().isPresent();
        boolean manual = strategy.equals("MANUAL");
        if (strategy.equals("POST_PROCESSING") || (manual && method.takesMessage() && !idempotent)) {
            return Optional.empty();
        }
        String fix;
        if (!manual) {
            fix = "To drop an event that fails, catch the exception in the method, and use POST_PROCESSING.";
        } else if (idempotent) {
            fix =
                    "Finish the work before the method returns, and remove the annotation: with @Idempotent, the commit is the ack.";
        } else {
            fix = "To ack the event yourself, take a Message of it.";
        }
        return Optional.of(new Mistake(
                "The consumer " + method.name() + " has @Acknowledgment(" + strategy + "), which the outbox ignores: an"
                        + " event is acked when its call has succeeded, and retried when it has failed.",
                fix,
                "write @Acknowledgment(POST_PROCESSING)"));
    }
}
