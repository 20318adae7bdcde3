package org.eeoutbox.jpa.wiring;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.config.ConfigKeys;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.MessagingKeys;
import org.eeoutbox.internal.config.RelayMode;
import org.eeoutbox.spi.broker.BrokerBinding;
import org.jspecify.annotations.NullMarked;

/**
 * Detects an application that lacks outbox-ejb-relay but has something that works only with it. outbox-jpa alone is a valid
 * setup, for capture or for the inbox, so the missing jar is not enough for a warning.
 */
@NullMarked
public final class MissingRelay {

    private static final String RELAY = "org/eeoutbox/relay/ejb/RelayExtension.class";
    private static final String BINDINGS = "META-INF/services/" + BrokerBinding.class.getName();
    private static final Pattern JAR = Pattern.compile("[^/]+\\.jar");
    private static final String INCOMING = "org.eclipse.microprofile.reactive.messaging.Incoming";

    private final Set<Method> consumers = ConcurrentHashMap.newKeySet();

    /** Takes each method of the application's beans. The server may lack the API of Reactive Messaging. */
    public void note(Method method) {
        if (Stream.of(method.getAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getName().equals(INCOMING))) {
            consumers.add(method);
        }
    }

    /** The text of the warning, if one is due. The channels are those in which the application stores events. */
    public Optional<String> warning(ClassLoader loader, Config config, Collection<String> channels) {
        if (loader.getResource(RELAY) != null) {
            return Optional.empty();
        }
        boolean polling = RelayMode.of(config) == RelayMode.POLLING;
        Optional<String> publishing = polling && !channels.isEmpty()
                ? signsOfPublishing(loader, config, channels).sorted().findFirst()
                : Optional.empty();
        Optional<String> consuming = Stream.concat(
                        typedConsumers(config), polling ? consumerSettings(config) : Stream.empty())
                .sorted()
                .findFirst();
        if (publishing.isEmpty() && consuming.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("OUTBOX-171 The application lacks org.eeoutbox:outbox-ejb-relay."
                + publishing
                        .map(sign -> " It stores events but does not publish them, although it has " + sign + ".")
                        .orElse("")
                + consuming
                        .map(sign -> " The outbox calls no consumer, although the application has " + sign + ".")
                        .orElse("")
                + " Add the dependency org.eeoutbox:outbox-starter-local, or outbox-starter-ear in an EAR."
                + (publishing.isPresent()
                        ? " If another application publishes the events, set '" + RelayMode.KEY
                                + "' to 'off'; for Debezium, to 'external'."
                        : ""));
    }

    private Stream<String> signsOfPublishing(ClassLoader loader, Config config, Collection<String> channels) {
        Stream<String> connectors = loader.resources(BINDINGS)
                .map(url -> JAR.matcher(url.toString())
                        .results()
                        .map(MatchResult::group)
                        .reduce((outer, inner) -> inner)
                        .orElse(url.toString()))
                .map(jar -> "the connector " + jar);
        Stream<String> settings = Stream.concat(
                        channels.stream().map(channel -> MessagingKeys.channel(channel) + "connector"),
                        Stream.of(RelayMode.KEY))
                .filter(key -> isSet(config, key))
                .map(MissingRelay::setting);
        Stream<String> localConsumers = consumers.stream()
                .filter(method -> channels.contains(channelOf(method)) && !has(config, method, "connector"))
                .map(MissingRelay::consumer);
        return Stream.concat(connectors, Stream.concat(settings, localConsumers));
    }

    /** With a deserializer of its own, the server's connector can pass an event class by itself. */
    private Stream<String> typedConsumers(Config config) {
        return consumers.stream()
                .filter(method -> has(config, method, "connector"))
                .filter(method -> Stream.of(method.getParameterTypes())
                        .anyMatch(type -> type == EventMetadata.class
                                || type.isAnnotationPresent(ConsumedEvent.class)
                                || (type.isAnnotationPresent(Outboxed.class)
                                        && !has(config, method, "value.deserializer"))))
                .map(MissingRelay::consumer);
    }

    /** Unlike the other connectors, outbox-kafka builds on the relay's classes. */
    private static Stream<String> consumerSettings(Config config) {
        return new ConfigKeys(config)
                .names().stream()
                        .filter(key -> key.startsWith("outbox.consumer.")
                                || (key.startsWith("mp.messaging.incoming.")
                                        && key.endsWith(".connector")
                                        && new ConfigReader(config).text(key).equals(Optional.of("outbox-kafka"))))
                        .map(MissingRelay::setting);
    }

    private static boolean has(Config config, Method consumer, String attribute) {
        return isSet(config, MessagingKeys.incoming(channelOf(consumer)) + attribute);
    }

    private static boolean isSet(Config config, String key) {
        return new ConfigReader(config).text(key).isPresent();
    }

    private static String channelOf(Method consumer) {
        return consumer.getAnnotation(Incoming.class).value();
    }

    private static String consumer(Method method) {
        return "the consumer " + method.getDeclaringClass().getName() + "." + method.getName();
    }

    private static String setting(String key) {
        return "the setting '" + key + "'";
    }
}
