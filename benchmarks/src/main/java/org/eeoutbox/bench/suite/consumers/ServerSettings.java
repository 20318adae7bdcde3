package org.eeoutbox.bench.suite.consumers;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.bench.contenders.Lab;
import org.jspecify.annotations.NullMarked;

/** Creates the consumers' topics, and configures the application's channels. Those of Kafka are enabled only if they are measured. */
@NullMarked
record ServerSettings(Lab lab, List<Variant> measured, List<String> tables) {

    private static final String SMALLRYE = "smallrye-kafka";

    Map<String, String> configuration() {
        Map<String, String> configuration = new HashMap<>();
        List<Variant> variants = Stream.of(Variant.values())
                .filter(each -> !each.isPeer() && !each.isBaseline())
                .toList();
        variants.forEach(each -> add(configuration, each));
        configuration.put(
                "outbox.channels",
                variants.stream()
                        .filter(Variant::isLocalChannel)
                        .map(Variant::channel)
                        .collect(Collectors.joining(",")));
        add(configuration, "serial", SMALLRYE, 1, "kafka");
        add(configuration, "concurrent", SMALLRYE, Variant.KAFKA_THREADS, "kafka");
        add(configuration, "fast", SMALLRYE, Variant.KAFKA_THREADS, "kafka", "connectors", "heap");
        add(configuration, "own-single", "outbox-kafka", 1, "connectors");
        add(configuration, "single", SMALLRYE, 1, "connectors");
        if (tables.contains("connectors")) {
            enable(configuration, Variant.KAFKA.channel(), true);
        }
        return configuration;
    }

    private void add(Map<String, String> configuration, Variant variant) {
        variant.configure(lab, configuration);
        if (variant.readsKafka()) {
            enable(configuration, variant.channel(), measured.contains(variant));
        }
    }

    private void add(
            Map<String, String> configuration, String channel, String connector, int concurrency, String... usedBy) {
        configuration.putAll(KafkaFeed.channel(lab, channel, channel, connector));
        configuration.put("outbox.consumer." + channel + ".concurrency", Integer.toString(concurrency));
        enable(configuration, channel, Stream.of(usedBy).anyMatch(tables::contains));
    }

    private static void enable(Map<String, String> configuration, String channel, boolean enabled) {
        configuration.put("mp.messaging.incoming." + channel + ".enabled", Boolean.toString(enabled));
    }
}
