package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.relay.engine.RelayFixture.SHARD;
import static org.eeoutbox.relay.engine.RelayFixture.eventually;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.smallrye.config.SmallRyeConfigBuilder;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.inject.Singleton;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.relay.CapturedEvents;
import org.eeoutbox.internal.relay.CommittedEvents;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.ejb.BeanParts;
import org.eeoutbox.relay.node.Host;
import org.eeoutbox.relay.node.Node;
import org.eeoutbox.spi.ShardId;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;

/** A node connects its relay, its store and its commits to the server's metrics. */
class NodeMetricsTest implements Host {

    static class Server {
        @Produces
        @Singleton
        static MeterRegistry registry() {
            return new SimpleMeterRegistry();
        }

        @Produces
        @Singleton
        static InMemoryStore store() {
            return new InMemoryStore(System::nanoTime);
        }

        /** The test's broker takes its place. */
        @Produces
        @Channel("orders")
        static @Nullable Emitter<Object> noEmitter() {
            return null;
        }
    }

    static class Mailer {
        @Incoming("orders")
        void on(String event) {}

        @Produces
        @Channel("orders-loopback")
        static Publisher<Message<Object>> noMessages() {
            return subscriber -> {};
        }

        /** No consumer is called. */
        @Produces
        static ConsumerSupport unused() {
            return (ConsumerSupport) Proxy.newProxyInstance(
                    ConsumerSupport.class.getClassLoader(),
                    new Class<?>[] {ConsumerSupport.class},
                    (proxy, method, arguments) -> false);
        }
    }

    private record Commit(Set<ShardId> shards, List<Captured> events) implements CapturedEvents {}

    @Override
    public Thread newThread(Runnable work) {
        return new Thread(work);
    }

    @Override
    public Destinations destinations(Destinations planned) {
        return Destinations.all(Broker.confirming());
    }

    @Override
    public boolean hasIncomingConnectors() {
        return false;
    }

    private static SeContainer deploy(Class<?>... beans) {
        return SeContainerInitializer.newInstance()
                .disableDiscovery()
                .addExtensions(ChannelExtension.withoutConnectors())
                .addBeanClasses(beans)
                .initialize();
    }

    @BeforeEach
    void configure() {
        releaseConfig();
        String channel = "mp.messaging.outgoing.orders.";
        Map<String, String> keys = Map.ofEntries(
                Map.entry("outbox.channels", "orders"),
                Map.entry(channel + "connector", "smallrye-kafka"),
                Map.entry(channel + "bootstrap.servers", "unused.invalid:9092"),
                Map.entry(channel + "value.serializer", "org.apache.kafka.common.serialization.ByteArraySerializer"),
                Map.entry("mp.messaging.incoming.orders-loopback.connector", "smallrye-kafka"),
                Map.entry("mp.messaging.incoming.orders-loopback.group.id", "shop"),
                // The store in memory cannot park.
                Map.entry("outbox.consumer.on-failure", "retry"),
                Map.entry(channel + "acks", "all"),
                Map.entry(channel + "max-inflight-messages", "10000"));
        ConfigProviderResolver.instance()
                .registerConfig(
                        new SmallRyeConfigBuilder().withDefaultValues(keys).build(),
                        Thread.currentThread().getContextClassLoader());
    }

    @AfterEach
    void releaseConfig() {
        ConfigProviderResolver.instance().releaseConfig(ConfigProvider.getConfig());
    }

    @Test
    void anEventIsCountedFromItsCommitToItsAck() {
        try (SeContainer container = deploy(Server.class)) {
            MeterRegistry meters = container.select(MeterRegistry.class).get();
            InMemoryStore store = container.select(InMemoryStore.class).get();
            Node node = Node.start(
                    new BeanParts(container.select(ChannelExtension.class).get(), container), this);
            try {
                // The relay cannot claim it before the node has heard of its commit.
                store.holdElsewhere(SHARD);
                OutboxEvent event = store.append(SHARD, "a");
                node.committed(new CommittedEvents(
                        new Commit(Set.of(SHARD), List.of(new CapturedEvents.Captured(event.id(), SHARD, false))),
                        Tenants.DEFAULT_STORE));
                store.freeElsewhere(SHARD);
                eventually().until(() -> {
                    node.tick();
                    return store.isEmpty();
                });

                assertThat(meters.get("outbox.events.captured").counter().count())
                        .isOne();
                assertThat(meters.get("outbox.events.published").counter().count())
                        .isOne();
                assertThat(meters.get("outbox.commit.to.ack").timer().count()).isOne();
                assertThat(meters.get("outbox.backlog").gauges()).hasSize(1);
                assertThat(meters.get("outbox.breaker.open").gauge().value()).isZero();
                assertThat(meters.get("outbox.stores.failing").gauge().value()).isZero();
                assertThat(meters.get("outbox.throttle.limit").gauge().value()).isZero();
            } finally {
                node.stop(Duration.ZERO);
            }
            assertThat(meters.getMeters()).isEmpty();
        }
    }

    @Test
    void aConsumerWithoutAnInboxHasItsGaugesFromTheStart() {
        try (SeContainer container = deploy(Server.class, Mailer.class)) {
            MeterRegistry meters = container.select(MeterRegistry.class).get();
            Node node = Node.start(
                    new BeanParts(container.select(ChannelExtension.class).get(), container), this);
            try {
                for (String name : List.of(
                        "outbox.consumer.failing", "outbox.consumer.paused", "outbox.consumer.stopping.calls")) {
                    assertThat(meters.get(name)
                                    .tag("consumer", "Mailer")
                                    .gauge()
                                    .value())
                            .isZero();
                }
                assertThat(meters.get("outbox.consumer.retry.age").gauge().value())
                        .isZero();
            } finally {
                node.stop(Duration.ZERO);
            }
        }
    }
}
