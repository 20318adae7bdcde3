package org.eeoutbox.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.eeoutbox.tests.quickstart.GettingStarted;
import org.eeoutbox.tests.quickstart.Server;
import org.eeoutbox.tests.quickstart.ShopClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The examples as the last release compiled and configured them, with today's jars. They log no warning, as on that release.
 */
class ReleasedWarIT {
    private static final Path APPS = GettingStarted.CHECKOUT.resolve("compatibility/apps/release-14");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void anOrderIsPublishedAndBilled() throws Exception {
        try (Postgres postgres = Postgres.start();
                KafkaBroker kafka = KafkaBroker.builder().fast().start()) {
            kafka.createTopic("orders", 3);
            kafka.createTopic("invoices", 3);
            try (PayaraMicro orders = start("orders", postgres, kafka)) {
                orders.awaitReady(orders.uri().resolve("api/application.wadl"), ShopClient.TIMEOUT);
                new ShopClient(orders.uri().resolve("api/"))
                        .post("orders", "application/json", "{\"customer\":\"ada\",\"total\":19.99}");

                try (PayaraMicro billing = start("billing", postgres, kafka)) {
                    ShopClient invoices = new ShopClient(billing.uri().resolve("api/customers/ada/"));
                    billing.awaitReady(invoices.api().resolve("invoices"), ShopClient.TIMEOUT);
                    await().atMost(ShopClient.TIMEOUT)
                            .untilAsserted(
                                    () -> assertThat(invoices.get("invoices")).containsOnlyOnce("19.99"));
                    assertNoWarning(orders.log());
                    assertNoWarning(billing.log());
                }
            }
        }
    }

    @Test
    @Tag("smoke")
    void theQuickstartDeliversToItsTypedConsumer() throws Exception {
        War war = recorded("shop").withLibrariesOf(GettingStarted.WAR, jar -> true);
        try (PayaraMicro server = PayaraMicro.builder()
                .quickStart()
                .directory(directory.resolve("shop"))
                .deploy(war.path(), "/shop")
                .start()) {
            ShopClient shop = ShopClient.of(server);
            shop.post("orders", "application/x-www-form-urlencoded", "total=19.99");
            await().atMost(ShopClient.TIMEOUT)
                    .untilAsserted(() -> assertThat(shop.get("orders/invoices")).containsOnlyOnce("19.99"));
            assertNoWarning(server.log());
        }
    }

    @Test
    void eachTenantGetsItsOwnInvoiceOnWildFly() throws Exception {
        War war = recorded("tenants").withLibrariesOf(GettingStarted.LOCAL_WAR, jar -> true);
        Server.WILDFLY.run(war.path(), directory, (server, log) -> {
            URI orders = server.resolve("tenants/api/orders");
            Map<String, Integer> totals = Map.of("acme", 10, "globex", 20);
            for (String tenant : totals.keySet()) {
                send(
                        tenant,
                        HttpRequest.newBuilder(orders)
                                .header("Content-Type", "application/x-www-form-urlencoded")
                                .POST(HttpRequest.BodyPublishers.ofString("id=42&total=" + totals.get(tenant))));
            }
            totals.forEach((tenant, total) -> await().atMost(ShopClient.TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(send(tenant, HttpRequest.newBuilder(orders.resolve("orders/invoices"))))
                                    .containsOnlyOnce("\"total\"")
                                    .contains("\"total\":" + total)));
            assertNoWarning(log);
        });
    }

    private static String send(String tenant, HttpRequest.Builder request) throws IOException, InterruptedException {
        return ShopClient.send(request.header("Tenant", tenant));
    }

    private static void assertNoWarning(Path log) throws IOException {
        assertThat(Files.readAllLines(log))
                .filteredOn(line -> line.contains("OUTBOX-") || line.contains("eeoutbox"))
                .isNotEmpty()
                .noneMatch(Pattern.compile("WARN|SEVERE|ERROR").asPredicate());
    }

    private War recorded(String name) throws IOException {
        return War.copy(APPS.resolve(name + ".war"), directory);
    }

    private PayaraMicro start(String name, Postgres postgres, KafkaBroker kafka) throws IOException {
        War war = recorded(name)
                .withLibrariesOf(GettingStarted.LOCAL_WAR, jar -> true)
                .withLibrariesOf(
                        GettingStarted.WAR,
                        jar -> jar.matches(
                                "(outbox-kafka|outbox-connector-support|kafka-clients|slf4j|lz4|snappy|zstd).*"));
        return PayaraMicro.builder()
                .quickStart()
                .directory(directory.resolve(name))
                .library(postgres.product().driverJar())
                .jdbcResource(JdbcResource.of("jdbc/" + name, postgres))
                .systemProperty("outbox.schema", "create")
                .systemProperty("mp.messaging.connector.smallrye-kafka.bootstrap.servers", kafka.bootstrapServers())
                .systemProperty("kafka.bootstrap.servers", kafka.bootstrapServers())
                .deploy(war.path(), "/")
                .start();
    }
}
