package org.eeoutbox.tests.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.production.Shop.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.tests.production.app.Billing;
import org.eeoutbox.tests.production.app.Orders;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** PostgreSQL and Kafka each run out of space under an application that publishes and consumes. */
class FullDiskIT {

    private static final String NO_SPACE = "No space left on device";
    private static final int ORDERS = 100;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private SmallDisk disk;
    private Shop shop;
    private PayaraMicro server;

    @BeforeEach
    void mount() throws IOException {
        disk = own(SmallDisk.mount(directory.resolve("disk")));
    }

    @AfterEach
    void stop() throws Exception {
        while (!started.isEmpty()) {
            started.pop().close();
        }
    }

    @ParameterizedTest(name = "through Kafka: {0}")
    @ValueSource(booleans = {true, false})
    void underPostgreSql(boolean throughKafka) throws Exception {
        Postgres postgres = own(
                Postgres.builder().dataDirectory(disk.root().resolve("data")).start());
        deploy(postgres, throughKafka ? settings(own(KafkaBroker.builder().start())) : "");

        // A backlog that the relay cannot move into the history.
        shop.execute("UPDATE outbox_channel SET paused_since = now()");
        for (int i = 0; i < 10; i++) {
            assertThat(change()).isEqualTo(204);
        }
        shop.execute("SELECT pg_switch_wal(); INSERT INTO orders VALUES (0, 0); DELETE FROM orders WHERE id = 0");
        disk.fill();
        shop.execute("UPDATE outbox_channel SET paused_since = NULL");
        awaitLog("OUTBOX-220", NO_SPACE);
        eventually().until(() -> change() == 500);
        disk.free();
        assertResumes();
        awaitLog("OUTBOX-221", "");

        // PostgreSQL stops when it needs another WAL segment.
        disk.fill();
        eventually().until(() -> {
            change();
            return !succeeds("SELECT pg_switch_wal()");
        });
        disk.free();
        postgres.crash();
        eventually().until(() -> change() == 204);
        assertResumes();
    }

    @Test
    void underKafka() throws Exception {
        KafkaBroker kafka = own(KafkaBroker.builder()
                .config("log.dirs", disk.root().resolve("data").toString())
                .start());
        deploy(own(Postgres.builder().fsync(false).start()), settings(kafka));

        disk.fill();
        eventually().until(() -> {
            assertThat(change()).isEqualTo(204);
            return !kafka.isAlive();
        });
        assertThat(change()).isEqualTo(204);
        assertThat(Shop.read(kafka.log()).lines()).anyMatch(line -> line.contains(NO_SPACE));
        awaitLog("OUTBOX-211", "Kafka has not answered at " + kafka.bootstrapServers());
        assertThat(shop.count("outbox_event")).isGreaterThanOrEqualTo(ORDERS);

        disk.free();
        kafka.start();
        assertResumes();
        awaitLog("OUTBOX-212", "");
    }

    /** One attempt, so that a failure which is wrongly counted against an event ends in the quarantine. */
    private void deploy(Postgres postgres, String channel) throws Exception {
        shop = Shop.create(postgres, "shop");
        server = own(ShopWar.payara(directory).start());
        String config = channel + "outbox.schema=create\noutbox.attempts.max=1\n";
        server.deploy(
                new ShopWar("shop", shop.jdbcUrl(), config, List.of(Orders.class, Billing.class)).forPayara(directory));
        assertResumes();
    }

    private static String settings(KafkaBroker kafka) throws IOException {
        kafka.createTopic("orders", 3);
        return Docs.block("topics/brokers/kafka.md", "Publishing", "properties")
                        .replace("localhost:9092", kafka.bootstrapServers())
                + "mp.messaging.incoming.orders-loopback.group.id=billing.orders\n";
    }

    private void assertResumes() throws Exception {
        assertThat(change()).isEqualTo(204);
        shop.awaitEffects();
    }

    private int change() throws IOException, InterruptedException {
        return Shop.change(server.uri().resolve("shop/"), ORDERS);
    }

    private boolean succeeds(String statement) {
        try {
            shop.execute(statement);
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    private void awaitLog(String id, String cause) {
        eventually()
                .untilAsserted(() -> assertThat(Shop.read(server.log()).lines().filter(line -> line.contains(id)))
                        .anyMatch(line -> line.contains(cause)));
    }

    private <T extends AutoCloseable> T own(T resource) {
        started.push(resource);
        return resource;
    }
}
