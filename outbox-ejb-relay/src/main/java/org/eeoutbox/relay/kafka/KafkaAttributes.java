package org.eeoutbox.relay.kafka;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.eeoutbox.relay.smallrye.DeclaredAttributes;
import org.eeoutbox.spi.broker.DestinationTemplate;
import org.eeoutbox.spi.broker.KnownAttributes;
import org.jspecify.annotations.NullMarked;

/** The attributes of a Kafka channel: the properties of the application's Kafka client, and those of the connector. */
@NullMarked
final class KafkaAttributes {

    /** Matches the attributes that name a class or a bean to which Kafka or SmallRye passes all properties. */
    private static final Pattern PLUG_IN = Pattern.compile(".*(class|classes|serializer|reporters|providers"
            + "|assignment\\.strategy|handler|bean|configuration|listener\\.name|state.store)");

    private static final Pattern BUILT_IN = Pattern.compile("(org\\.apache\\.kafka\\.[\\w.$]+[\\s,]*)*");

    /** Kafka's own plug-ins read these, so the client does not list them. */
    private static final List<String> OF_BUILT_INS =
            List.of("config.providers*", "metrics.jmx.*", "metrics.context.*", "internal.*");

    private KafkaAttributes() {}

    static KnownAttributes of(String connector, Map<String, String> configured) {
        Set<String> outgoing = ofClient(ClientDefinitions.producer().names(), "serializer");
        Set<String> incoming = ofClient(ClientDefinitions.consumer().names(), "deserializer");
        outgoing.add(DestinationTemplate.ATTRIBUTE);
        incoming.addAll(List.of("topics", "pattern"));
        boolean complete = configured.entrySet().stream()
                .noneMatch(each -> PLUG_IN.matcher(each.getKey()).matches()
                        && !BUILT_IN.matcher(each.getValue()).matches()
                        && !each.getValue().equals(RebalanceExtension.IDENTIFIER));
        if (KafkaBinding.isOwn(connector)) {
            return new KnownAttributes(outgoing, incoming, complete);
        }
        Optional<KnownAttributes> declared = Optional.empty();
        if (connector.equals("smallrye-kafka")) {
            addSmallRyeSpellings(outgoing);
            addSmallRyeSpellings(incoming);
            // It passes these on to its producers and state stores without declaring each.
            incoming.addAll(List.of("dead-letter-queue.*", "delayed-retry-topic.*", "checkpoint.*"));
            declared = DeclaredAttributes.of("io.smallrye.reactive.messaging.kafka.KafkaConnector");
        }
        declared.ifPresent(each -> {
            outgoing.addAll(each.outgoing());
            incoming.addAll(each.incoming());
        });
        return new KnownAttributes(outgoing, incoming, complete && declared.isPresent());
    }

    private static Set<String> ofClient(Set<String> properties, String codec) {
        Set<String> names = new HashSet<>(properties);
        names.addAll(OF_BUILT_INS);
        names.addAll(List.of("topic", "wildfly.elytron.ssl.context"));
        names.addAll(List.of(codec + ".encoding", "key." + codec + ".encoding", "value." + codec + ".encoding"));
        return names;
    }

    /** SmallRye reads a name in capitals or with underscores as the client's property. */
    private static void addSmallRyeSpellings(Set<String> names) {
        for (String name : List.copyOf(names)) {
            String underscored = name.replace('.', '_');
            names.addAll(List.of(underscored, underscored.toUpperCase(Locale.ROOT), name.toUpperCase(Locale.ROOT)));
        }
    }
}
