package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.eeoutbox.lab.ChildJvm;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Database;
import org.eeoutbox.simulation.host.Link;
import org.eeoutbox.simulation.host.ProductionDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with a heap of 256 MB drains backlogs that are larger than that. */
class SmallHeapIT {

    @TempDir
    Path folder;

    @Test
    void tenChannelsWithLargePayloads() throws Exception {
        try (ProductionDatabase database = newDatabase()) {
            fire(database, 10, 30, "x".repeat(950_000));

            drain(database, 500);

            assertThat(database.strings("SELECT name FROM effect"))
                    .hasSize(300)
                    .doesNotHaveDuplicates()
                    .allMatch(effect -> effect.endsWith(" 950000"));
        }
    }

    @Test
    void smallEventsWithLongHeaders() throws Exception {
        try (ProductionDatabase database = newDatabase()) {
            fire(database, 1, 8_000, "");
            database.execute("UPDATE outbox_event SET headers = '{\"note\":\"' || repeat('x', 60000) || '\"}'");

            // A worker takes as many events for a connector that pipelines.
            drain(database, 2_000);

            assertThat(database.strings("SELECT COUNT(DISTINCT name) FROM effect"))
                    .containsExactly("8000");
        }
    }

    private static ProductionDatabase newDatabase() throws Exception {
        return new ProductionDatabase(Postgres.builder().fsync(false).start());
    }

    private static void fire(ProductionDatabase database, int channels, int each, String text) {
        try (Application scans = deploy(database.nodes, "500")) {
            for (var event : Scans.EVENTS.subList(0, channels)) {
                List<Object> events = IntStream.range(0, each)
                        .mapToObj(i -> event.apply("scan-" + i, text))
                        .toList();
                scans.call(() -> {
                    scans.beans().select(Shop.Orders.class).get().fire(events);
                    return true;
                });
            }
        }
    }

    private void drain(ProductionDatabase database, int batchSize) throws Exception {
        Path log = folder.resolve("log");
        try (ChildJvm node = ChildJvm.start(
                System.getProperty("java.class.path"),
                List.of("-Xmx256m", "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1"),
                List.of(Server.class.getName(), database.nodesUrl, Integer.toString(batchSize)),
                log)) {
            String unpublished = "SELECT channel FROM outbox_event UNION SELECT channel FROM outbox_waiting";
            await().atMost(Duration.ofMinutes(5))
                    .pollInterval(Duration.ofMillis(500))
                    .until(() ->
                            !node.isAlive() || database.strings(unpublished).isEmpty());
            assertThat(node.isAlive())
                    .as("after %s effects: %s", database.strings("SELECT COUNT(*) FROM effect"), Files.readString(log))
                    .isTrue();
        }
    }

    private static Application deploy(Database database, String batchSize) {
        Map<String, String> config = Map.of(
                "outbox.source",
                Node.SOURCE,
                "outbox.shards",
                Integer.toString(Node.SHARDS),
                "outbox.relay.batch-size",
                batchSize);
        return new Application(database, config, Scans.BEANS);
    }

    /** Runs a node until its process ends. */
    public static final class Server {
        private Server() {}

        public static void main(String[] arguments) throws Exception {
            Database database = new Database(arguments[0], UnaryOperator.identity());
            try (Node node = new Node(deploy(database, arguments[1]), database.source(), false, new Link())) {
                node.startHeartbeats();
                Thread.currentThread().join();
            }
        }
    }
}
