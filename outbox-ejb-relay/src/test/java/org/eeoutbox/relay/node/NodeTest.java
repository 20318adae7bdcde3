package org.eeoutbox.relay.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.relay.Housekeeping;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.delivery.TestLog;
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

    @Singleton
    static class SlowRetention implements Housekeeping {
        final CompletableFuture<Boolean> begun = new CompletableFuture<>();
        final CompletableFuture<Boolean> released = new CompletableFuture<>();
        volatile BooleanSupplier stopping = () -> false;

        @Override
        public void run() {
            begun.complete(true);
            released.join();
            throw new OutboxStoreException("The application is stopping.");
        }

        @Override
        public void renew() {
            run();
        }

        @Override
        public void stopWhen(BooleanSupplier stopping) {
            this.stopping = stopping;
        }
    }

    @Test
    void aStopWaitsForRetentionWithinItsGracePeriod() throws InterruptedException {
        try (TestLog log = new TestLog();
                SeContainer container = SeContainerInitializer.newInstance()
                        .disableDiscovery()
                        .addExtensions(ChannelExtension.withoutConnectors())
                        .addBeanClasses(SlowRetention.class)
                        .initialize()) {
            Node node = Node.start(
                    new BeanParts(container.select(ChannelExtension.class).get(), container), Thread::new);
            SlowRetention retention = container.select(SlowRetention.class).get();
            Thread timer = new Thread(node::runRetention);
            Thread stop = new Thread(() -> node.stop(Duration.ofHours(1)));
            try {
                timer.start();
                await().until(retention.begun::isDone);
                assertThat(retention.stopping.getAsBoolean()).isFalse();
                stop.start();
                await().until(() -> stop.getState() == Thread.State.TIMED_WAITING || !stop.isAlive());

                assertThat(stop.isAlive()).as("the stop waits").isTrue();
                assertThat(retention.stopping.getAsBoolean()).isTrue();
                node.stop(Duration.ofMillis(1));
            } finally {
                retention.released.complete(true);
            }
            await().until(() -> !stop.isAlive());
            timer.join();
            assertThat(log.lines("OUTBOX-222")).isEmpty();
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
