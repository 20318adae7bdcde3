package org.eeoutbox.tests.multinode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.multinode.Deployed.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.RecordMetadata;
import org.eeoutbox.internal.consumer.RecordMetadata.Coordinates;
import org.eeoutbox.internal.consumer.RecordMetadata.Header;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.ChildJvm;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Database;
import org.eeoutbox.simulation.host.Link;
import org.eeoutbox.simulation.host.ProductionDatabase;
import org.eeoutbox.tests.multinode.Shop.Placed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another producer's large record, and ten sound ones after it, on a node with 256 MB that ends if it runs out of memory. */
class LargeMessagesIT {
    private static final int SOUND = 10;
    private static final int MB = 1_000_000;

    @TempDir
    Path folder;

    @Test
    @Tag("smoke")
    @Tag("guard")
    void aRecordAboveTheLimitIsQuarantinedWholeAndOneThatDoesNotFitStaysUnacked() throws Exception {
        try (ProductionDatabase database = startDatabase();
                ChildJvm node = startNode(database, "park", 1, 30, 60)) {
            await(
                    node,
                    () -> log().contains("stalled: ") && !quarantined(database).isEmpty());

            assertThat(quarantined(database))
                    .singleElement()
                    .asString()
                    .startsWith("30000000 ")
                    .contains("30.0 MB", "-Xmx");
            assertThat(database.strings("SELECT name FROM effect")).hasSize(SOUND);
            assertThat(log())
                    .contains("acked 30 MB")
                    .doesNotContain("acked 60 MB")
                    .containsPattern("stalled: .*offset 11 of orders-3.*60.0 MB.*-Xmx");
        }
    }

    @Test
    @Tag("full")
    void twentyMegabytesAreKeptForEachConsumer() throws Exception {
        try (ProductionDatabase database = startDatabase();
                ChildJvm node = startNode(database, "park", 2, 20)) {
            await(
                    node,
                    () -> quarantined(database).size() == 2
                            && database.strings("SELECT name FROM effect").size() == 2 * SOUND);

            assertThat(quarantined(database)).allMatch(copy -> copy.startsWith("20000000 "));
        }
    }

    @Test
    @Tag("full")
    void aRecordThatTheNodeCannotReadIsNotSkipped() throws Exception {
        try (ProductionDatabase database = startDatabase();
                ChildJvm node = startNode(database, "skip", 1, 30)) {
            await(node, () -> log().contains("stalled: ") || log().contains("acked 30 MB"));

            assertThat(log()).doesNotContain("acked 30 MB").containsPattern("stalled: .*offset 0 of orders-3.*-Xmx");
        }
    }

    private static ProductionDatabase startDatabase() throws SQLException {
        return new ProductionDatabase(Postgres.builder().fsync(false).start());
    }

    private static List<String> quarantined(ProductionDatabase database) throws SQLException {
        return database.strings("SELECT CONCAT(LENGTH(payload), ' ', error) FROM outbox_quarantine");
    }

    private ChildJvm startNode(ProductionDatabase database, String onFailure, int consumers, int... megabytes) {
        List<String> options = new ArrayList<>(ChildJvm.QUICK_START);
        options.addAll(List.of("-Xmx256m", "-XX:+ExitOnOutOfMemoryError"));
        List<String> program =
                new ArrayList<>(List.of(Server.class.getName(), database.nodesUrl, onFailure, "" + consumers));
        Arrays.stream(megabytes).mapToObj(Integer::toString).forEach(program::add);
        return ChildJvm.start(System.getProperty("java.class.path"), options, program, folder.resolve("log"));
    }

    private void await(ChildJvm node, Callable<Boolean> condition) throws IOException {
        eventually(() -> !node.isAlive() || condition.call());
        assertThat(node.isAlive()).as("%s", log()).isTrue();
    }

    private String log() throws IOException {
        return new String(Files.readAllBytes(folder.resolve("log")), UTF_8);
    }

    /** Receives each large record and the sound ones after it, and prints the acks and the stall. */
    public static final class Server {
        private static long offset;

        private Server() {}

        public static void main(String[] arguments) throws Exception {
            Database database = new Database(arguments[0], UnaryOperator.identity());
            Map<String, String> config = Map.of(
                    "outbox.source",
                    Node.SOURCE,
                    "outbox.shards",
                    Integer.toString(Node.SHARDS),
                    "outbox.attempts.max",
                    "1",
                    "outbox.consumer.orders.on-failure",
                    arguments[1],
                    "mp.messaging.incoming.orders.connector",
                    "smallrye-kafka",
                    "mp.messaging.incoming.orders.group.id",
                    "shop");
            List<Class<?>> beans = new ArrayList<>(List.of(Placed.class, Shop.Emitters.class));
            beans.addAll(List.of(Shop.Shipping.class, Shop.Crm.class).subList(0, Integer.parseInt(arguments[2])));
            Node node = new Node(new Application(database, config, beans), database.source(), true, new Link());
            node.startHeartbeats();
            for (String megabytes : List.of(arguments).subList(3, arguments.length)) {
                CompletableFuture<Void> ack = node.receive(record(Integer.parseInt(megabytes) * MB));
                eventually(
                        () -> ack.isDone() || !node.engine().stalledConsumers().isEmpty());
                if (!ack.isDone()) {
                    System.out.println("stalled: " + node.engine().stalledConsumers());
                    break;
                }
                System.out.println("acked " + megabytes + " MB");
                for (int i = 0; i < SOUND; i++) {
                    node.receive(record(100)).join();
                }
                eventually(() -> isDrained(database));
            }
            Thread.currentThread().join();
        }

        private static boolean isDrained(Database database) throws SQLException {
            try (Connection connection = database.source().getConnection()) {
                return !Sql.verbatim(connection).exists("SELECT 1 FROM outbox_event");
            }
        }

        /** JSON of the given size, whose order is one long text. */
        private static Envelope record(int bytes) {
            byte[] payload = new byte[bytes];
            Arrays.fill(payload, (byte) 'x');
            byte[] start = "{\"quantity\":1,\"order\":\"".getBytes(UTF_8);
            System.arraycopy(start, 0, payload, 0, start.length);
            payload[bytes - 2] = '"';
            payload[bytes - 1] = '}';
            List<Header> headers = List.of(
                    new Header("ce_id", ("event-" + offset).getBytes(UTF_8)),
                    new Header("ce_source", "/other".getBytes(UTF_8)),
                    new Header("ce_type", "order.placed".getBytes(UTF_8)));
            String key = "key-" + offset;
            return new Envelope(
                    RecordMetadata.ofKafka(new Coordinates("orders", 3, offset++, 0), key, headers), payload);
        }
    }
}
