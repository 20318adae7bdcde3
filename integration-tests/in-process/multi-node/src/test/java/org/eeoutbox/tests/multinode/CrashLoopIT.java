package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.enterprise.context.ApplicationScoped;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Database;
import org.eeoutbox.simulation.host.Link;
import org.eeoutbox.simulation.host.ProductionDatabase;
import org.eeoutbox.tests.multinode.Shop.Placed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process with {@code -XX:+ExitOnOutOfMemoryError} is restarted until it survives its backlog, as a container is. */
class CrashLoopIT {

    private static final int SOUND = 60;
    private static final int POISON = 1_000;
    private static final int OUT_OF_MEMORY = 3;

    @TempDir
    Path folder;

    @ApplicationScoped
    static class Billing {
        @Incoming("orders")
        @Idempotent("billing")
        void placed(Placed event) {
            Shop.effect("billing " + event.quantity());
            if (event.quantity() == POISON) {
                Shop.effect(Arrays.toString(new long[event.quantity() * 1_000_000]));
            }
        }
    }

    @Test
    void aLocalEventWithoutParking() throws Exception {
        crashUntilQuarantined(Postgres.builder().fsync(false).start(), "retry", 1, "orders");
    }

    @Test
    void aParkedEventInBatchesOnMySql() throws Exception {
        crashUntilQuarantined(
                MySql.start("--skip-log-bin", "--innodb-flush-log-at-trx-commit=0"), "park", 10, "orders@billing");
    }

    private void crashUntilQuarantined(DatabaseServer server, String onFailure, int batchSize, String channel)
            throws Exception {
        try (ProductionDatabase database = new ProductionDatabase(server)) {
            List<Placed> events = new ArrayList<>(IntStream.range(0, SOUND)
                    .mapToObj(i -> new Placed("order-" + i, i))
                    .toList());
            events.add(SOUND / 3, new Placed("poison", POISON));
            try (Application shop = deploy(database.nodes, onFailure, "1")) {
                shop.call(() -> {
                    shop.beans().select(Shop.Orders.class).get().fire(events);
                    return true;
                });
            }

            int crashes = 0;
            while (!survives(database, onFailure, batchSize)) {
                crashes++;
                assertThat(crashes).isLessThanOrEqualTo(4);
            }

            assertThat(database.strings("SELECT CONCAT(channel, ' ', aggregateid, ' ', error) FROM outbox_quarantine"))
                    .singleElement()
                    .asString()
                    .startsWith(channel + " poison")
                    .contains("The JVM died");
            assertThat(database.strings("SELECT name FROM effect WHERE name LIKE 'billing%'"))
                    .hasSize(SOUND)
                    .doesNotHaveDuplicates()
                    .doesNotContain("billing " + POISON);
            assertThat(database.strings("SELECT name FROM effect WHERE name LIKE 'shipping%'"))
                    .hasSize(SOUND + 1)
                    .doesNotHaveDuplicates();
            assertThat(Files.readString(folder.resolve("log")))
                    .contains("OUTBOX-392", "It is called alone")
                    .containsPattern("OUTBOX-393.* processes event \\S+ \\(.+\\) of channel");
            assertThat(database.strings("SELECT consumers FROM outbox_node"))
                    .as("only a crash leaves a row")
                    .hasSize(crashes);
        }
    }

    private boolean survives(ProductionDatabase database, String onFailure, int batchSize) throws Exception {
        Path log = folder.resolve("log");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Server.class.getName(),
                        database.nodesUrl,
                        onFailure,
                        Integer.toString(batchSize))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        try {
            await().atMost(Duration.ofMinutes(5))
                    .until(() -> !process.isAlive()
                            || database.strings(
                                            "SELECT channel FROM outbox_event UNION SELECT channel FROM outbox_waiting")
                                    .isEmpty());
            process.getOutputStream().close();
            assertThat(process.waitFor()).as("%s", Files.readString(log)).isIn(0, OUT_OF_MEMORY);
            return process.exitValue() == 0;
        } finally {
            process.destroyForcibly();
        }
    }

    private static Application deploy(Database database, String onFailure, String batchSize) {
        Map<String, String> config = Map.of(
                "outbox.source",
                Node.SOURCE,
                "outbox.shards",
                Integer.toString(Node.SHARDS),
                "outbox.consumer.on-failure",
                onFailure,
                "outbox.consumer.batch-size",
                batchSize,
                // Sound events must be under way when the poison event kills the JVM.
                "outbox.consumer.concurrency",
                "2");
        return new Application(
                database, config, List.of(Placed.class, Shop.Orders.class, Billing.class, Shop.Shipping.class));
    }

    /** Runs a node until its input ends. */
    static final class Server {
        private Server() {}

        public static void main(String[] arguments) throws Exception {
            Database database = new Database(arguments[0], UnaryOperator.identity());
            try (Node node =
                    new Node(deploy(database, arguments[1], arguments[2]), database.source(), false, new Link())) {
                node.startHeartbeats();
                System.in.readAllBytes();
            }
            System.exit(0);
        }
    }
}
