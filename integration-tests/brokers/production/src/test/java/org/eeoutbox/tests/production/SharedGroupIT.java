package org.eeoutbox.tests.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.production.Shop.eventually;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.ChannelStatus.State;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.tests.production.app.Billing;
import org.eeoutbox.tests.production.app.Orders;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

/** Staging has its own database, but production's {@code group.id}. */
@NullMarked
class SharedGroupIT {

    private static final int ORDERS = 20;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void theStatusNamesTheForeignMemberAndItsAdviceBringsBackTheEvents() throws Exception {
        try (Postgres postgres = Postgres.builder().fsync(false).start();
                KafkaBroker kafka = KafkaBroker.builder().partitions(2).start();
                PayaraMicro server = ShopWar.payara(directory).start()) {
            kafka.createTopic("orders", 2);
            Shop shop = Shop.create(postgres, "shop");
            Shop staging = Shop.create(postgres, "staging");
            String config = """
                    outbox.schema=create
                    mp.messaging.connector.outbox-kafka.bootstrap.servers=%s
                    mp.messaging.outgoing.orders.connector=outbox-kafka
                    mp.messaging.incoming.orders-loopback.group.id=billing.orders
                    mp.messaging.incoming.orders-loopback.connector=outbox-kafka
                    """.formatted(kafka.bootstrapServers());
            List<Class<?>> beans = List.of(Orders.class, Billing.class);
            server.deploy(new ShopWar("shop", shop.jdbcUrl(), config, beans).forPayara(directory));
            Path intruder = new ShopWar("staging", staging.jdbcUrl(), config, beans).forPayara(directory);
            server.deploy(intruder);

            PGSimpleDataSource source = new PGSimpleDataSource();
            source.setUrl(shop.jdbcUrl());
            source.setUser("postgres");
            source.setPassword("postgres");
            var tables = new OperationsDatabase(source, new Schema(source, Schema.Mode.VALIDATE, TableNames.DEFAULT));
            awaitBilling(tables, State.DEGRADED, "holds 1 of its 2 partitions");
            assertThat(Shop.change(server.uri().resolve("shop/"), ORDERS)).isEqualTo(204);
            eventually().until(() -> shop.count("effect") + staging.count("effect") == ORDERS);
            assertThat(shop.count("effect")).isLessThan(ORDERS);

            server.undeploy(intruder);
            awaitBilling(tables, State.OK, "Receiving on 1 node");
            EventCriteria events =
                    EventCriteria.in(EventState.PUBLISHED).channel("orders").between(Instant.MIN, Instant.MAX);
            tables.as("olga").replay(events, Intent.because("OPS-17"), progress -> {});

            eventually().until(() -> shop.count("effect") == ORDERS);
        }
    }

    private static void awaitBilling(OperationsDatabase tables, State state, String reason) {
        eventually()
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(
                        () -> assertThat(tables.inspectAs("olga").overview().channels())
                                .anyMatch(row -> row.name().equals("orders@billing")
                                        && row.state() == state
                                        && row.reason().contains(reason)));
    }
}
