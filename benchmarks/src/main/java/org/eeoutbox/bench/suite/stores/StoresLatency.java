package org.eeoutbox.bench.suite.stores;

import static org.eeoutbox.bench.suite.stores.StoresServer.BUSY;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.eeoutbox.bench.contenders.Topic;
import org.eeoutbox.bench.harness.Spread;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.lab.KafkaBroker;
import org.jspecify.annotations.NullMarked;

/** Times single commits in the busy stores and in idle ones, in turn, up to their records' arrival. */
@NullMarked
final class StoresLatency implements AutoCloseable {

    static final String BUSY_ROW = "busy";
    static final String IDLE_ROW = "idle";
    static final String P50 = "commit to arrival, p50, ms";

    private static final Duration PAUSE = Duration.ofMillis(15);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final StoresServer server;
    private final KafkaConsumer<String, String> consumer;
    private int probes;

    private record Probe(double transactionMillis, double arrivalMillis) {}

    StoresLatency(StoresServer server, KafkaBroker broker) {
        this.server = server;
        consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", broker.bootstrapServers()),
                new StringDeserializer(),
                new StringDeserializer());
        List<TopicPartition> partitions = IntStream.range(0, Topic.PARTITIONS)
                .mapToObj(partition -> new TopicPartition(StoresServer.TOPIC, partition))
                .toList();
        consumer.assign(partitions);
        consumer.endOffsets(partitions).forEach(consumer::seek);
    }

    /** Commits once in each of the first idle stores, each time after a commit in every busy one. */
    Table measure(int idleStores) throws InterruptedException {
        List<Probe> busy = new ArrayList<>();
        List<Probe> idle = new ArrayList<>();
        for (int i = 0; i < idleStores; i++) {
            for (int tenant = 1; tenant <= BUSY; tenant++) {
                busy.add(probe(tenant));
            }
            idle.add(probe(BUSY + 1 + i));
        }
        Table table = new Table("Single commits, one in each of " + idleStores + " idle stores", "store");
        add(table, BUSY_ROW, busy);
        add(table, IDLE_ROW, idle);
        return table;
    }

    private static void add(Table table, String row, List<Probe> probes) {
        List<Double> arrivals =
                probes.stream().map(Probe::arrivalMillis).sorted().toList();
        table.add(row, P50, Spread.median(arrivals));
        table.add(row, "p90, ms", arrivals.get(arrivals.size() * 9 / 10));
        table.add(row, "max, ms", arrivals.get(arrivals.size() - 1));
        table.add(
                row,
                "the transaction itself, p50, ms",
                Spread.median(probes.stream().map(Probe::transactionMillis).toList()));
    }

    private Probe probe(int tenant) throws InterruptedException {
        Thread.sleep(PAUSE.toMillis());
        String prefix = "probe" + probes++ + "-";
        CompletableFuture<StoresServer.Commit> commit =
                CompletableFuture.supplyAsync(() -> server.commit(tenant, prefix));
        Instant deadline = Instant.now().plus(TIMEOUT);
        while (Instant.now().isBefore(deadline)) {
            for (ConsumerRecord<String, String> received : consumer.poll(Duration.ofSeconds(1))) {
                long arrival = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
                if (received.key().startsWith("t" + tenant + "/" + prefix)) {
                    StoresServer.Commit times = commit.join();
                    return new Probe((times.end() - times.begin()) / 1e3, (arrival - times.end()) / 1e3);
                }
            }
        }
        throw new IllegalStateException("The event of t" + tenant + " did not arrive after " + commit.join());
    }

    @Override
    public void close() {
        consumer.close();
    }
}
