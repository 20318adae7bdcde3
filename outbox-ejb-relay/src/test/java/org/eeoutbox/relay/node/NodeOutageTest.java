package org.eeoutbox.relay.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.relay.CapturedEvents;
import org.eeoutbox.internal.relay.CommittedEvents;
import org.eeoutbox.internal.relay.ExternalReader;
import org.eeoutbox.internal.relay.Housekeeping;
import org.eeoutbox.relay.cdc.CommittedShards;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.delivery.TestLog;
import org.eeoutbox.relay.ejb.BeanParts;
import org.eeoutbox.relay.engine.BrokerDestination;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.ShardId;
import org.eeoutbox.spi.Tenants;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How often a node turns to a database that is down. */
class NodeOutageTest implements Host {

    private static final CapturedEvents NOTHING = new CapturedEvents() {
        @Override
        public Set<ShardId> shards() {
            return Set.of();
        }

        @Override
        public List<Captured> events() {
            return List.of();
        }
    };

    @Singleton
    static class Database implements OutboxStore, ExternalReader, Housekeeping {
        boolean down;
        int connections;

        /** Nothing is sent. */
        @Produces
        @Channel("orders")
        static Emitter<Object> noEmitter() {
            return null;
        }

        private void connect() {
            connections++;
            if (down) {
                throw new OutboxStoreException("Connection refused.");
            }
        }

        @Override
        public void open(Set<String> channels) {}

        @Override
        public void open() {}

        @Override
        public Set<ShardId> pending(Set<String> channels) {
            connect();
            return Set.of();
        }

        @Override
        public Optional<Claim> claim(ShardId shard, Limits limits) {
            return Optional.empty();
        }

        @Override
        public int settle(ShardId shard, Outcome outcome) {
            return 0;
        }

        @Override
        public void follow() {
            connect();
        }

        @Override
        public void run() {
            connect();
        }
    }

    private final AtomicLong clock = new AtomicLong();
    private final TestLog log = new TestLog();
    private SeContainer container;
    private Database database;
    private Node node;

    @Override
    public Thread newThread(Runnable work) {
        return new Thread(work);
    }

    @Override
    public long nanoTime() {
        return clock.get();
    }

    @Override
    public Destinations destinations(Destinations planned) {
        return Destinations.all((BrokerDestination) event -> new CompletableFuture<>());
    }

    private void startAndLoseTheDatabase(String mode) {
        ConfigProviderResolver resolver = ConfigProviderResolver.instance();
        resolver.releaseConfig(resolver.getConfig());
        String channel = "mp.messaging.outgoing.orders.";
        Map<String, String> keys = Map.ofEntries(
                Map.entry("outbox.channels", "orders"),
                Map.entry("outbox.relay", mode),
                Map.entry(channel + "connector", "smallrye-kafka"),
                Map.entry(channel + "bootstrap.servers", "unused.invalid:9092"),
                Map.entry(channel + "value.serializer", "org.apache.kafka.common.serialization.ByteArraySerializer"),
                Map.entry(channel + "acks", "all"),
                Map.entry(channel + "linger.ms", "0"),
                Map.entry(channel + "max-inflight-messages", "10000"));
        resolver.registerConfig(
                new SmallRyeConfigBuilder()
                        .withSources(new PropertiesConfigSource(keys, "test", 100))
                        .build(),
                Thread.currentThread().getContextClassLoader());
        container = SeContainerInitializer.newInstance()
                .disableDiscovery()
                .addExtensions(ChannelExtension.withoutConnectors())
                .addBeanClasses(Database.class)
                .initialize();
        node = Node.start(new BeanParts(container.select(ChannelExtension.class).get(), container), this);
        database = container.select(Database.class).get();
        database.down = true;
    }

    @AfterEach
    void stop() {
        node.stop(Duration.ZERO);
        container.close();
        log.close();
        ConfigProviderResolver.instance().releaseConfig(ConfigProvider.getConfig());
    }

    private int connectionsIn(int seconds) {
        database.connections = 0;
        for (int i = 0; i < seconds; i++) {
            clock.addAndGet(Duration.ofSeconds(1).toNanos());
            node.tick();
        }
        return database.connections;
    }

    @Test
    void aCommitInTheDefaultStoreEndsThePollsBackOff() {
        startAndLoseTheDatabase("polling");
        assertThat(connectionsIn(60)).isLessThan(12);

        node.committed(new CommittedEvents(NOTHING, "acme"));
        assertThat(connectionsIn(1)).isZero();
        node.committed(new CommittedEvents(NOTHING, Tenants.DEFAULT_STORE));
        assertThat(connectionsIn(1)).isOne();
        assertThat(connectionsIn(1)).isZero();
        node.committed(new CommittedShards(Set.of()));
        assertThat(connectionsIn(1)).isOne();
    }

    @Test
    void retentionWaitsForTheEndOfAnOutageThatTheRelayHasReported() {
        startAndLoseTheDatabase("polling");
        connectionsIn(5);
        node.runRetention();
        database.down = false;
        int polls = connectionsIn(10);
        node.runRetention();

        assertThat(database.connections).isEqualTo(polls + 1);
        assertThat(log.lines("OUTBOX-22"))
                .extracting(line -> line.substring(0, "OUTBOX-nnn".length()))
                .containsExactly("OUTBOX-220", "OUTBOX-221");
    }

    @Test
    void followingAnExternalReaderBacksOffAndLogsItsRecovery() {
        startAndLoseTheDatabase("external");
        assertThat(connectionsIn(60)).isLessThan(12);

        database.down = false;
        connectionsIn(10);

        assertThat(connectionsIn(10)).isEqualTo(10);
        assertThat(log.lines("OUTBOX-222")).hasSize(1);
        assertThat(log.lines("OUTBOX-365")).hasSize(1);
    }
}
