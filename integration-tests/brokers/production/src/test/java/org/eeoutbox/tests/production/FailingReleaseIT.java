package org.eeoutbox.tests.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.production.Shop.eventually;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.tests.production.app.Cancellations;
import org.eeoutbox.tests.production.app.FailingLedgerOfCancellations;
import org.eeoutbox.tests.production.app.LedgerOfCancellations;
import org.eeoutbox.tests.production.app.Mailer;
import org.eeoutbox.tests.production.app.Orders;
import org.eeoutbox.tests.production.app.TwoChannels;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A release whose new methods fail is rolled back, and returns mended. The channel {@code orders} is on Kafka, and {@code invoices} is local. */
class FailingReleaseIT {

    private static final int ORDERS = 12;
    private static final int AGGREGATES = 2 * ORDERS;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @AutoClose
    private final Postgres postgres = Postgres.builder().fsync(false).start();

    @AutoClose
    private final KafkaBroker kafka = KafkaBroker.builder().start();

    private final Shop shop = Shop.create(postgres, "shop");

    FailingReleaseIT() throws SQLException {
        shop.execute("ALTER TABLE effect ADD consumer text");
        kafka.createTopic("orders", 2);
    }

    @Test
    void everyFailedEventTakesEffectInOrder() throws Exception {
        try (PayaraMicro server = ShopWar.payara(directory).start()) {
            Path faulty = deploy(server, "faulty", FailingLedgerOfCancellations.class);
            changeOrders(server);
            changeOrders(server);
            eventually().until(() -> shop.count("outbox_waiting WHERE error_kind <> 'running'") == AGGREGATES);
            server.undeploy(faulty);

            Path old = deploy(server, "old");
            changeOrders(server);
            eventually().until(() -> effects("mailer") == 3 * AGGREGATES);
            eventually().until(() -> shop.count("outbox_waiting WHERE error_kind <> 'unknown-type'") == 0);
            assertThat(shop.count("outbox_waiting WHERE error_kind = 'unknown-type'"))
                    .as("the failed events that are still stored")
                    .isEqualTo(AGGREGATES);
            server.undeploy(old);

            deploy(server, "mended", LedgerOfCancellations.class);
            eventually().until(() -> effects("ledger") == 4 * AGGREGATES);
            assertThat(shop.column("SELECT array_agg(version ORDER BY id)::text FROM effect"
                            + " WHERE consumer LIKE '%@ledger' GROUP BY consumer, order_id"))
                    .hasSize(AGGREGATES)
                    .containsOnly("{1,2," + Cancellations.CANCELLED + ",3}");
            assertThat(Shop.read(server.log())).contains("OUTBOX-333").doesNotContain("OUTBOX-369");
        }
    }

    private Path deploy(PayaraMicro server, String release, Class<?>... further) throws Exception {
        String config = """
                outbox.schema=create
                outbox.source=/shop
                mp.messaging.outgoing.orders.connector=outbox-kafka
                mp.messaging.connector.outbox-kafka.bootstrap.servers=%s
                mp.messaging.incoming.orders-loopback.connector=outbox-kafka
                mp.messaging.incoming.orders-loopback.group.id=shop.orders
                """.formatted(kafka.bootstrapServers());
        List<Class<?>> classes =
                new ArrayList<>(List.of(Orders.class, TwoChannels.class, Cancellations.class, Mailer.class));
        classes.addAll(List.of(further));
        Path war = new ShopWar("shop", shop.jdbcUrl(), config, classes).forPayara(directory.resolve(release));
        server.deploy(war);
        return war;
    }

    private static void changeOrders(PayaraMicro server) throws Exception {
        assertThat(Shop.change(server.uri().resolve("shop/"), ORDERS)).isEqualTo(204);
    }

    private int effects(String consumer) throws SQLException {
        return shop.count("effect WHERE consumer LIKE '%@" + consumer + "'");
    }
}
