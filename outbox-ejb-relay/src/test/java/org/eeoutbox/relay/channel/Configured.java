package org.eeoutbox.relay.channel;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.eeoutbox.internal.config.KnownKeys;
import org.eeoutbox.spi.broker.BoundChannel;

/** Configurations for tests. */
final class Configured {

    private Configured() {}

    /** Keys and values in turn. */
    static Config with(String... keysAndValues) {
        return with(List.of(), keysAndValues);
    }

    /** An environment variable, listed as it is written, as Payara does; or a key. */
    record Variable(String variable, String content) implements ConfigSource {

        @Override
        public Set<String> getPropertyNames() {
            return Set.of(variable);
        }

        @Override
        public String getValue(String key) {
            return List.of(key, KnownKeys.variable(key)).contains(variable) ? content : null;
        }

        @Override
        public String getName() {
            return variable;
        }
    }

    /** With other sources too. */
    static Config with(List<ConfigSource> sources, String... keysAndValues) {
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            values.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withSources(new PropertiesConfigSource(values, "test", 100))
                .withSources(sources)
                .build();
    }

    /** The channel below, as its binding returns it. */
    static BoundChannel bound(String... keysAndValues) {
        return new ChannelReader(channel(keysAndValues), identifier -> Map.of(), warning -> {})
                .read("orders")
                .bound();
    }

    /** A channel "orders" that is as it should be, changed by keys and values in turn; an empty value takes a key out. */
    static Config channel(String... keysAndValues) {
        Map<String, String> values = new HashMap<>();
        values.put("mp.messaging.outgoing.orders.connector", "smallrye-kafka");
        values.put("mp.messaging.outgoing.orders.bootstrap.servers", "kafka:9092");
        values.put(
                "mp.messaging.outgoing.orders.value.serializer",
                "org.apache.kafka.common.serialization.ByteArraySerializer");
        values.put("mp.messaging.outgoing.orders.acks", "all");
        values.put("mp.messaging.outgoing.orders.linger.ms", "0");
        values.put("mp.messaging.outgoing.orders.max-inflight-messages", "10000");
        for (int i = 0; i < keysAndValues.length; i += 2) {
            values.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return with(values.entrySet().stream()
                .flatMap(entry -> Stream.of(entry.getKey(), entry.getValue()))
                .toArray(String[]::new));
    }
}
