package org.eeoutbox.bench.suite.stores;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.eeoutbox.bench.contenders.Topic;
import org.eeoutbox.bench.harness.Table;
import org.jspecify.annotations.NullMarked;

/** One writer in each busy store commits as fast as it can, while threads and connections are sampled. */
@NullMarked
record StoresLoad(StoresServer server, Topic topic) {

    static final String RATE = "events/s";
    static final String THREADS = "threads";
    static final String CONNECTIONS = "connections";

    private static final Duration SAMPLE = Duration.ofMillis(500);
    private static final Duration TO_DRAIN = Duration.ofMinutes(2);

    /** Adds one round to a row. The clock runs from the first commit until the topic has all events. */
    void measure(Table table, String row, Duration length) throws SQLException, InterruptedException {
        topic.begin();
        long start = System.nanoTime();
        List<CompletableFuture<Long>> writers = IntStream.rangeClosed(1, StoresServer.BUSY)
                .mapToObj(tenant -> CompletableFuture.supplyAsync(
                        () -> server.write(tenant, length), task -> new Thread(task).start()))
                .toList();
        List<Integer> threads = new ArrayList<>();
        List<StoresServer.Connections> connections = new ArrayList<>();
        do {
            Thread.sleep(SAMPLE.toMillis());
            threads.add(server.threads());
            connections.add(server.connections());
        } while (System.nanoTime() - start
                < length.minus(SAMPLE.multipliedBy(2)).toNanos());
        long events = writers.stream().mapToLong(CompletableFuture::join).sum();
        awaitRecords(events);
        table.add(row, RATE, events * 1e9 / (System.nanoTime() - start));
        table.add(row, THREADS, mean(threads.stream().mapToInt(count -> count)));
        table.add(row, CONNECTIONS, mean(connections.stream().mapToInt(StoresServer.Connections::all)));
        table.add(row, "of them to idle stores", mean(connections.stream().mapToInt(StoresServer.Connections::idle)));
    }

    private void awaitRecords(long events) throws InterruptedException {
        Instant deadline = Instant.now().plus(TO_DRAIN);
        while (topic.arrived() < events) {
            if (Instant.now().isAfter(deadline)) {
                throw new IllegalStateException("Only " + topic.arrived() + " of " + events + " events were published");
            }
            Thread.sleep(10);
        }
    }

    private static double mean(IntStream samples) {
        return samples.average().orElseThrow();
    }
}
