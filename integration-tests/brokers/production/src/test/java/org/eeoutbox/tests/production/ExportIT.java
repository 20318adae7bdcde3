package org.eeoutbox.tests.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.production.Shop.eventually;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.KafkaTopic;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.tests.production.app.Billing;
import org.eeoutbox.tests.production.app.Export;
import org.eeoutbox.tests.production.app.Orders;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The guide's way to Kafka, on the defaults: {@code orders} is local, and one of its consumers fires a public event. */
class ExportIT {

    private static final int ORDERS = 5;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @AutoClose
    private final Postgres postgres = Postgres.builder().fsync(false).start();

    @AutoClose
    private final KafkaBroker kafka = KafkaBroker.builder().start();

    private final Shop shop = Shop.create(postgres, "shop");
    private int version;

    ExportIT() throws SQLException {
        kafka.createTopic("sales", 2);
    }

    @Test
    void anOutageOfEitherSideLeavesTheOtherRunningAcrossAKill() throws Exception {
        try (PayaraMicro server =
                ShopWar.payara(directory).deploy(war("shop", true), "/shop").start()) {
            awaitReady(server);
            change(server, 2);
            awaitExported(1);

            kafka.stop();
            change(server, 4);
            restart(server);
            change(server, 4);
            eventually().until(() -> shop.count("effect") == version * ORDERS);
            kafka.start();
            awaitExported(1);

            shop.execute("ALTER TABLE effect ADD CONSTRAINT broken CHECK (false) NOT VALID");
            int billed = shop.count("effect");
            change(server, 4);
            restart(server);
            change(server, 4);
            awaitExported(1);
            assertThat(shop.count("effect")).isEqualTo(billed);
            shop.execute("ALTER TABLE effect DROP CONSTRAINT broken");
            shop.awaitEffects();
        }
    }

    @Test
    void aRollingReleaseAddsTheExportAndARollbackKeepsWhatIsNotYetPublished() throws Exception {
        try (PayaraMicro old = ShopWar.payara(directory.resolve("a")).start();
                PayaraMicro next = ShopWar.payara(directory.resolve("b")).start()) {
            old.deploy(war("old", false));
            change(old, 2);
            shop.awaitEffects();

            Path exporting = war("next", true);
            next.deploy(exporting);
            int first = version + 1;
            change(old, 5);
            change(next, 5);
            awaitExported(first);

            kafka.stop();
            change(old, 3);
            eventually()
                    .until(() ->
                            shop.count("outbox_inbox WHERE consumer = 'export'") == (version - first + 1) * ORDERS);
            next.undeploy(exporting);
            int exported = version;
            change(old, 2);
            eventually().until(() -> shop.count("effect") == version * ORDERS);
            kafka.start();

            next.deploy(war("again", true));
            awaitExported(first, exported);
            shop.awaitEffects();
        }
    }

    private Path war(String node, boolean exports) throws Exception {
        String config = "outbox.schema=create\n";
        List<Class<?>> classes = new ArrayList<>(List.of(Orders.class, Billing.class));
        if (exports) {
            classes.add(Export.class);
            config += """
                    mp.messaging.outgoing.sales.connector=outbox-kafka
                    mp.messaging.outgoing.sales.bootstrap.servers=""" + kafka.bootstrapServers();
        }
        return new ShopWar("shop", shop.jdbcUrl(), config, classes).forPayara(directory.resolve(node));
    }

    private void restart(PayaraMicro server) throws Exception {
        server.kill();
        server.start();
        awaitReady(server);
    }

    private void awaitReady(PayaraMicro server) {
        eventually().ignoreExceptions().until(() -> Shop.change(server.uri().resolve("shop/"), 0) == 204);
    }

    private void change(PayaraMicro server, int times) throws Exception {
        for (int i = 0; i < times; i++) {
            assertThat(Shop.change(server.uri().resolve("shop/"), ORDERS)).isEqualTo(204);
            version++;
        }
    }

    private void awaitExported(int first) {
        awaitExported(first, version);
    }

    /** A record may be repeated after a kill, but then with the same id. */
    private void awaitExported(int first, int last) {
        eventually().untilAsserted(() -> {
            List<ConsumerRecord<String, byte[]>> records = kafka.records("sales");
            for (int order = 1; order <= ORDERS; order++) {
                String key = Integer.toString(order);
                assertThat(records.stream()
                                .filter(record -> record.key().equals(key))
                                .map(record ->
                                        List.of(KafkaTopic.headers(record).get("ce_id"), KafkaTopic.text(record)))
                                .distinct()
                                .map(List::getLast))
                        .startsWith(IntStream.rangeClosed(first, last)
                                .mapToObj(each -> "{\"order\":" + key + ",\"version\":" + each + "}")
                                .toArray(String[]::new));
            }
        });
    }
}
