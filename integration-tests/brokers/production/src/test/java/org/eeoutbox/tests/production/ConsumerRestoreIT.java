package org.eeoutbox.tests.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.production.Shop.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.eeoutbox.cli.Outboxctl;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.tests.production.app.Billing;
import org.eeoutbox.tests.production.app.Orders;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A consumer's database goes back in time while its offsets stay. The commands are those of the runbook. */
@NullMarked
class ConsumerRestoreIT {

    private static final int ORDERS = 3;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void aRewindOrAReplayBringsBackEachLostEffectOnce() throws Exception {
        try (Postgres postgres = Postgres.builder().fsync(false).start();
                KafkaBroker kafka = KafkaBroker.builder().partitions(2).start();
                PayaraMicro server = ShopWar.payara(directory).start()) {
            kafka.createTopic("orders", 2);
            Shop shop = Shop.create(postgres, "shop");
            Shop billing = Shop.create(postgres, "billing");
            String config = "outbox.schema=create\nmp.messaging.connector.outbox-kafka.bootstrap.servers="
                    + kafka.bootstrapServers() + "\nmp.messaging.%s.orders.connector=outbox-kafka";
            server.deploy(new ShopWar("shop", shop.jdbcUrl(), config.formatted("outgoing"), List.of(Orders.class))
                    .forPayara(directory));
            Path consumer = new ShopWar(
                            "billing",
                            billing.jdbcUrl(),
                            config.formatted("incoming") + "\nmp.messaging.incoming.orders.group.id=billing.orders",
                            List.of(Billing.class))
                    .forPayara(directory);

            server.deploy(consumer);
            changeOrders(server, billing, "{1}");
            List<String> lastBeforeBackup = billing.column("SELECT max(processed_at) FROM outbox_inbox");
            server.undeploy(consumer);
            copy(postgres, "billing", "backup");
            server.deploy(consumer);
            changeOrders(server, billing, "{1,2}");
            server.undeploy(consumer);

            copy(postgres, "backup", "billing");
            assertThat(billing.column(command("SELECT"))).isEqualTo(lastBeforeBackup);
            String anHourEarlier = billing.column("SELECT to_char(max(processed_at) AT TIME ZONE 'UTC'"
                            + " - interval '1 hour', 'YYYY-MM-DD\"T\"HH24:MI:SS.MS\"Z\"') FROM outbox_inbox")
                    .get(0);
            run(
                    "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand",
                    command("kafka-consumer-groups.sh")
                            .replace("localhost:9092", kafka.bootstrapServers())
                            .replaceAll("(?<=--to-datetime )\\S+", anHourEarlier));
            server.deploy(consumer);
            changeOrders(server, billing, "{1,2,3}");
            server.undeploy(consumer);

            // Without a rewind, the consumer goes on behind the lost effects.
            copy(postgres, "backup", "billing");
            server.deploy(consumer);
            changeOrders(server, billing, "{1,4}");
            assertThat(Shop.read(server.log())).contains("OUTBOX-301");

            run(
                    Outboxctl.class.getName(),
                    command("outboxctl replay") + " --url postgres://postgres:postgres@127.0.0.1:" + postgres.port()
                            + "/shop");
            eventually().until(() -> shop.count("outbox_waiting") + shop.count("outbox_event") == 0);
            changeOrders(server, billing, "{1,4,2,3,5}");
        }
    }

    /** Changes each order once, and waits until each has the effects of exactly these versions. */
    private static void changeOrders(PayaraMicro server, Shop billing, String versions) throws Exception {
        assertThat(Shop.change(server.uri().resolve("shop/"), ORDERS)).isEqualTo(204);
        eventually()
                .untilAsserted(() -> assertThat(billing.column(
                                "SELECT array_agg(version ORDER BY id)::text FROM effect GROUP BY order_id"))
                        .hasSize(ORDERS)
                        .containsOnly(versions));
    }

    private static void copy(Postgres postgres, String from, String to) throws SQLException {
        Shop server = new Shop(postgres.jdbcUrl());
        server.column("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '" + from + "'");
        server.execute("DROP DATABASE IF EXISTS " + to + " WITH (FORCE)");
        server.execute("CREATE DATABASE " + to + " TEMPLATE " + from);
    }

    private static String command(String start) throws IOException {
        return Pattern.compile("(?s)## Restore of a consumer's database.*?`(" + Pattern.quote(start) + " [^`]+)`")
                .matcher(Files.readString(Path.of("../../../docs/operations/runbook.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    /** Runs a command line with a class in place of its script. */
    private void run(String mainClass, String line) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                mainClass));
        Pattern.compile("'[^']*'|\\S+")
                .matcher(line)
                .results()
                .skip(1)
                .forEach(word -> command.add(word.group().replace("'", "")));
        Command.run(directory, command);
    }
}
