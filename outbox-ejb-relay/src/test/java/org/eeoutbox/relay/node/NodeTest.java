package org.eeoutbox.relay.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.inject.Singleton;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.ejb.BeanParts;
import org.junit.jupiter.api.Test;

class NodeTest {

    /** As where another application on the server has the same metric with other labels. */
    static class Registries {
        @Produces
        @Singleton
        static MeterRegistry refusing() {
            return new SimpleMeterRegistry() {
                @Override
                protected Counter newCounter(Meter.Id id) {
                    throw new IllegalArgumentException("a test's");
                }
            };
        }
    }

    @Test
    void metricsThatAreRefusedKeepNoServerFromStarting() {
        try (SeContainer container = SeContainerInitializer.newInstance()
                .disableDiscovery()
                .addExtensions(ChannelExtension.withoutConnectors())
                .addBeanClasses(Registries.class)
                .initialize()) {
            Node node = Node.start(
                    new BeanParts(container.select(ChannelExtension.class).get(), container), Thread::new);

            assertThat(node.status().relay()).isEmpty();
            assertThat(node.tickInterval()).isEmpty();
            assertThat(container.select(MeterRegistry.class).get().getMeters()).isEmpty();
            node.stop();
        }
    }
}
