package org.eeoutbox.jpa.inbox;

import static org.eeoutbox.internal.reflect.Reflection.is;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.EventId;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.internal.config.Quantities;
import org.eeoutbox.jpa.inbox.transport.CloudEventReader;
import org.eeoutbox.jpa.inbox.transport.EventAttributes;
import org.eeoutbox.jpa.inbox.transport.GenericReader;
import org.eeoutbox.jpa.inbox.transport.HeaderReader;
import org.jspecify.annotations.NullMarked;

/** Checks at deployment that a channel's connector passes an event id to a consumer method. */
@NullMarked
record EventIdCheck(String name, Config config) {

    /**
     * Checks that the method gets an event id from the channel. Returns warnings, and throws if the method cannot work.
     * In-memory channels and unknown connectors are not checked.
     *
     * @param customized whether the application has beans that can change a message's payload or metadata
     */
    List<String> check(IdempotentMethod consumer, boolean customized) {
        Optional<HeaderReader.Connector> connector = EventAttributes.TRANSPORTS.stream()
                .flatMap(reader -> reader.connectors().stream())
                .filter(each -> has("connector", each.name()::equalsIgnoreCase))
                .findFirst();
        if (connector.isEmpty() || has("enabled", word -> !Quantities.isTrue(word))) {
            return List.of();
        }
        Method method = consumer.method();
        List<String> warnings = new ArrayList<>();
        boolean batch = has("batch", Quantities::isTrue);
        if (batch || !(consumer.takesMessage() || passesId(connector.get(), method))) {
            OutboxConfigurationException problem = IdempotentMethod.problem(
                    method,
                    batch
                            ? "handles one event per call. Set " + key("batch") + "=false"
                            : "gets no event id from " + connector.get().name() + " on channel '" + name
                                    + "'. Take a Message, or with SmallRye"
                                    + " a ConsumerRecord, or the payload followed by this connector's metadata (CloudEventMetadata"
                                    + " needs cloud-events=true)");
            if (!customized && (batch || !mayHoldId(method.getParameterTypes()[0]))) {
                throw problem;
            }
            warnings.add(
                    problem.getMessage() + " Ignore this if your deserializer, converter or interceptor adds the id.");
        }
        if (!has("cloud-events", word -> !Quantities.isTrue(word))
                && (has("failure-strategy", "dead-letter-queue"::equalsIgnoreCase)
                        || has("failure-strategy", "delayed-retry-topic"::equalsIgnoreCase))
                && connector.get().metadata().contains(CloudEventReader.METADATA)) {
            warnings.add(
                    "On channel '" + name + "' the dead letter of a structured-mode CloudEvent loses its body. Set "
                            + key("cloud-events") + "=false.");
        }
        return Collections.unmodifiableList(warnings);
    }

    /**
     * Whether a parameter of the method gets the event id. A connector passes the payload to the first parameter, and
     * metadata to the others.
     */
    private boolean passesId(HeaderReader.Connector connector, Method method) {
        boolean passes = false;
        for (int i = 0; i < method.getParameterCount(); i++) {
            if (method.getParameters()[i].isAnnotationPresent(EventId.class)) {
                return i == 0;
            }
            Class<?> type = method.getParameterTypes()[i];
            passes |= (i == 0 ? connector.payloads() : connector.metadata())
                            .stream().anyMatch(each -> is(type, each))
                    && !(is(type, CloudEventReader.METADATA) && has("cloud-events", word -> !Quantities.isTrue(word)));
        }
        return passes;
    }

    /** Whether a payload class has an accessor for headers, which a custom deserializer may fill with the event id. */
    private static boolean mayHoldId(Class<?> payload) {
        return EventAttributes.areIn(payload)
                && EventAttributes.transport(payload).isEmpty()
                && !GenericReader.isMapLike(payload);
    }

    private boolean has(String attribute, Predicate<String> expected) {
        return new ChannelProperties(config, MessagingKeys.incoming(name), Map.of())
                .value(attribute)
                .filter(expected)
                .isPresent();
    }

    private String key(String attribute) {
        return "mp.messaging.incoming." + (name.contains(".") ? '"' + name + '"' : name) + '.' + attribute;
    }
}
