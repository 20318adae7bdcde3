package org.eeoutbox.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.ReleasedExample;
import org.eeoutbox.lab.War;
import org.eeoutbox.tests.quickstart.GettingStarted;
import org.eeoutbox.tests.quickstart.Server;
import org.eeoutbox.tests.quickstart.ShopClient;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The examples as each release compiled and configured them, with today's jars. */
class ReleasedWarIT {
    /** These releases have not changed the example, which is recorded only for the earlier one. */
    private static final Map<String, String> UNCHANGED_SINCE =
            Map.of("release-5/billing", "release-4", "release-6/orders", "release-5");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    /** These examples logged no warning on their own releases. Release 10's are on set 4, and the later ones on set 5. */
    @Nested
    class SinceRelease10 {
        @ParameterizedTest
        @ValueSource(strings = {"release-10", "release-11", "release-12"})
        void anOrderIsPublishedAndBilled(String release) throws Exception {
            assertNoWarning(billAnOrder(release));
        }

        @ParameterizedTest
        @ValueSource(strings = {"release-10", "release-11", "release-12"})
        void theQuickstartDelivers(String release) throws Exception {
            assertNoWarning(runTheQuickstart(release));
        }

        @ParameterizedTest
        @ValueSource(strings = {"release-10", "release-11", "release-12"})
        void eachTenantGetsItsOwnInvoice(String release) throws Exception {
            assertNoWarning(billTwoTenants(release));
        }

        private static void assertNoWarning(List<String> log) {
            assertThat(log)
                    .filteredOn(line -> line.contains("OUTBOX-") || line.contains("eeoutbox"))
                    .isNotEmpty()
                    .noneMatch(Pattern.compile("WARN|SEVERE|ERROR").asPredicate());
        }
    }

    /** Release 7 has the classes and configuration of release 6. */
    @ParameterizedTest
    @ValueSource(strings = {"release-1", "release-3", "release-4", "release-5", "release-6", "release-8", "release-9"})
    void anOrderIsPublishedAndBilled(String release) throws Exception {
        billAnOrder(release);
    }

    /** Returns the logs of both servers. */
    private List<String> billAnOrder(String release) throws Exception {
        try (Postgres postgres = Postgres.start();
                KafkaBroker kafka = KafkaBroker.builder().fast().start()) {
            kafka.createTopic("orders", 3);
            kafka.createTopic("invoices", 3);
            try (PayaraMicro orders = start(release, "orders", postgres, kafka)) {
                orders.awaitReady(orders.uri().resolve("api/application.wadl"), ShopClient.TIMEOUT);
                new ShopClient(orders.uri().resolve("api/"))
                        .post("orders", "application/json", "{\"customer\":\"ada\",\"total\":19.99}");

                try (PayaraMicro billing = start(release, "billing", postgres, kafka)) {
                    ShopClient invoices = new ShopClient(billing.uri().resolve("api/customers/ada/"));
                    billing.awaitReady(invoices.api().resolve("invoices"), ShopClient.TIMEOUT);
                    await().atMost(ShopClient.TIMEOUT)
                            .untilAsserted(
                                    () -> assertThat(invoices.get("invoices")).containsOnlyOnce("19.99"));
                    return (Files.readString(orders.log()) + Files.readString(billing.log()))
                            .lines()
                            .toList();
                }
            }
        }
    }

    /** Releases 3 to 7 have the classes and configuration of release 2. */
    @ParameterizedTest
    @ValueSource(strings = {"release-2", "release-8", "release-9"})
    void theQuickstartDeliversToItsTypedConsumer(String release) throws Exception {
        runTheQuickstart(release);
    }

    /** Returns the server's log. */
    private List<String> runTheQuickstart(String release) throws Exception {
        War war = recorded(release, "shop").withLibrariesOf(GettingStarted.WAR, jar -> true);
        try (PayaraMicro server = PayaraMicro.builder()
                .quickStart()
                .directory(directory.resolve("shop"))
                .deploy(war.path(), "/shop")
                .start()) {
            ShopClient shop = ShopClient.of(server);
            shop.post("orders", "application/x-www-form-urlencoded", "total=19.99");
            await().atMost(ShopClient.TIMEOUT)
                    .untilAsserted(() -> assertThat(shop.get("orders/invoices")).containsOnlyOnce("19.99"));
            return Files.readAllLines(server.log());
        }
    }

    /** Releases 6 and 7 have the classes and configuration of release 5. */
    @ParameterizedTest
    @ValueSource(strings = {"release-4", "release-5", "release-8", "release-9"})
    void eachTenantGetsItsOwnInvoiceOnWildFly(String release) throws Exception {
        billTwoTenants(release);
    }

    /** Returns the server's log. */
    private List<String> billTwoTenants(String release) throws Exception {
        List<String> lines = new ArrayList<>();
        War war = recorded(release, "tenants").withLibrariesOf(GettingStarted.LOCAL_WAR, jar -> true);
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
            lines.addAll(Files.readAllLines(log));
        });
        return lines;
    }

    private static String send(String tenant, HttpRequest.Builder request) throws IOException, InterruptedException {
        return ShopClient.send(request.header("Tenant", tenant));
    }

    private War recorded(String release, String name) throws IOException {
        String folder = UNCHANGED_SINCE.getOrDefault(release + "/" + name, release);
        ReleasedExample example = ReleasedExample.of(folder, name + ".war");
        War war = War.copy(example.files(), directory);
        if (example.properties().isPresent()) {
            war.withResource(
                    "META-INF/microprofile-config.properties",
                    example.properties().get());
        }
        return war;
    }

    private PayaraMicro start(String release, String name, Postgres postgres, KafkaBroker kafka) throws IOException {
        War war = recorded(release, name);
        switch (release) {
            // Its poms know no starter, and so get nothing that only the starter adds.
            case "release-1" ->
                war.withLibrariesOf(
                        GettingStarted.WAR,
                        jar -> !jar.matches("(outbox-starter|outbox-kafka|outbox-connector-support|opentelemetry).*"));
            case "release-3" -> war.withLibrariesOf(GettingStarted.WAR, jar -> true);
            default ->
                war.withLibrariesOf(GettingStarted.LOCAL_WAR, jar -> true)
                        .withLibrariesOf(
                                GettingStarted.WAR,
                                jar -> jar.matches(
                                        "(outbox-kafka|outbox-connector-support|kafka-clients|slf4j|lz4|snappy|zstd).*"));
        }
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
