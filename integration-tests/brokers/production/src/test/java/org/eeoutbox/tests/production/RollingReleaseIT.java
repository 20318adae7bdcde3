package org.eeoutbox.tests.production;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.production.Shop.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import org.eeoutbox.cli.Outboxctl;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.tests.production.app.Mailer;
import org.eeoutbox.tests.production.app.Orders;
import org.eeoutbox.tests.production.app.TwoChannels;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two servers under load get a mailer by a rolling release, and lose it by another, without an operator's command. The channel
 * {@code orders} is on Kafka, and {@code invoices} is local. Each transaction raises the version of all orders.
 */
@NullMarked
class RollingReleaseIT {

    private static final int ORDERS = 4;
    private static final int MAX_BACKLOG = 40;
    private static final List<String> CHANNELS = List.of("orders", "invoices");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @AutoClose
    private final Postgres postgres = Postgres.builder().fsync(false).start();

    @AutoClose
    private final KafkaBroker kafka = KafkaBroker.builder().start();

    @AutoClose("shutdownNow")
    private final ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor();

    /** The servers that get requests. Only the client's thread uses it. */
    private final List<PayaraMicro> balanced = new ArrayList<>();

    private final Shop shop = Shop.create(postgres, "shop");

    RollingReleaseIT() throws SQLException {
        shop.execute("ALTER TABLE effect ADD consumer text");
        kafka.createTopic("orders", 2);
    }

    @Test
    void aMailerIsAddedAndRemovedWithoutAnOperator() throws Exception {
        try (PayaraMicro a = ShopWar.payara(directory.resolve("a")).start();
                PayaraMicro b = ShopWar.payara(directory.resolve("b")).start()) {
            Path a1 = deploy(a, "a1", false);
            Path b1 = deploy(b, "b1", false);
            Future<?> load = client.scheduleWithFixedDelay(this::changeOrders, 0, 500, MILLISECONDS);

            undeploy(a, a1);
            Path a2 = deploy(a, "a2", true);
            int firstOwed = version() + 1;
            awaitMailsForEventsOf("b1");
            undeploy(b, b1);
            deploy(b, "b2", true);

            undeploy(a, a2);
            deploy(a, "a3", false);
            awaitMailsForEventsOf("a3");
            client.submit(() -> balanced.remove(b)).get();
            int lastOwed = version();
            awaitLedger(lastOwed);
            // Its successor would only be a second node like a3.
            b.stop();
            awaitLedger(version() + 10);

            assertThat(load).isNotDone();
            client.submit(() -> load.cancel(false)).get();
            awaitLedger(version());
            for (String channel : CHANNELS) {
                assertEffects(channel + "@ledger", 1, version());
                assertEffects(channel + "@mailer", firstOwed, lastOwed);
            }
            assertNothingIsLeft();
            assertThat((Shop.read(a.log()) + Shop.read(b.log())).lines().filter(line -> line.contains("OUTBOX-")))
                    .anyMatch(line -> line.contains("OUTBOX-398"))
                    .noneMatch(line -> line.contains("OUTBOX-386"));
        }
    }

    private Path deploy(PayaraMicro server, String node, boolean withMailer) throws Exception {
        String config = """
                outbox.schema=create
                mp.messaging.outgoing.orders.connector=outbox-kafka
                mp.messaging.connector.outbox-kafka.bootstrap.servers=%s
                mp.messaging.incoming.orders-loopback.connector=outbox-kafka
                mp.messaging.incoming.orders-loopback.group.id=shop.orders
                """.formatted(kafka.bootstrapServers());
        List<Class<?>> classes = new ArrayList<>(List.of(Orders.class, TwoChannels.class));
        if (withMailer) {
            classes.add(Mailer.class);
        }
        Path war = new ShopWar("shop", shop.jdbcUrl() + "?ApplicationName=" + node, config, classes)
                .forPayara(directory.resolve(node));
        server.deploy(war);
        client.submit(() -> balanced.add(server)).get();
        return war;
    }

    private void undeploy(PayaraMicro server, Path war) throws Exception {
        client.submit(() -> balanced.remove(server)).get();
        server.undeploy(war);
    }

    /** Skips its turn while the servers are behind, since a stopping node has only seconds to deliver a backlog of copies. */
    private void changeOrders() {
        try {
            int unprocessed =
                    version() * ORDERS * CHANNELS.size() - shop.count("effect WHERE consumer LIKE '%@ledger'");
            if (unprocessed + shop.count("outbox_event WHERE channel LIKE '%@mailer'") > MAX_BACKLOG) {
                return;
            }
            Collections.rotate(balanced, 1);
            assertThat(Shop.change(balanced.get(0).uri().resolve("shop/"), ORDERS))
                    .isEqualTo(204);
        } catch (IOException | SQLException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private int version() throws SQLException {
        return Integer.parseInt(
                shop.column("SELECT COALESCE(MAX(version), 0) FROM orders").get(0));
    }

    /** Waits until the mailer has had events of each channel that a node without it has received. */
    private void awaitMailsForEventsOf(String node) {
        for (String channel : CHANNELS) {
            String mails = "effect l JOIN effect m USING (order_id, version) WHERE l.node = '" + node
                    + "' AND l.consumer = '" + channel + "@ledger' AND m.consumer = '" + channel + "@mailer'";
            eventually()
                    .untilAsserted(() -> assertThat(shop.count(mails)).as(mails).isGreaterThanOrEqualTo(40));
        }
    }

    private void awaitLedger(int version) {
        eventually()
                .until(() -> shop.count("effect WHERE consumer LIKE '%@ledger' AND version = " + version)
                        >= ORDERS * CHANNELS.size());
    }

    private void assertEffects(String consumer, int first, int last) throws SQLException {
        for (int order = 1; order <= ORDERS; order++) {
            assertThat(shop.column("SELECT version FROM effect WHERE consumer = '%s' AND order_id = %d ORDER BY id"
                            .formatted(consumer, order)))
                    .map(Integer::valueOf)
                    .as("%s of order %d", consumer, order)
                    .isSorted()
                    .doesNotHaveDuplicates()
                    .containsSequence(IntStream.rangeClosed(first, last).boxed().toList());
        }
    }

    private void assertNothingIsLeft() throws IOException {
        eventually()
                .untilAsserted(() -> assertThat(
                                shop.column(
                                        "SELECT channel FROM outbox_event"
                                                + " UNION ALL SELECT channel FROM outbox_waiting UNION ALL SELECT channel FROM outbox_quarantine"))
                        .isEmpty());
        String status = Command.run(
                directory,
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Outboxctl.class.getName(),
                        "status",
                        "--url",
                        "postgres://postgres:postgres@127.0.0.1:" + postgres.port() + "/shop"));
        assertThat(status.lines().filter(line -> line.matches("(orders|invoices).*")))
                .isNotEmpty()
                .allMatch(line -> line.matches(".*\\sok\\b.*"));
        assertThat(status).doesNotContain("outboxctl ");
    }
}
