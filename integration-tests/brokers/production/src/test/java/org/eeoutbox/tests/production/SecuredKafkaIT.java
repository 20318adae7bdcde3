package org.eeoutbox.tests.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.production.Shop.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.OpenLiberty;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.WildFly;
import org.eeoutbox.tests.production.app.Billing;
import org.eeoutbox.tests.production.app.Orders;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The logins of docs/topics/brokers/kafka-security.md, for publishing and consuming. */
class SecuredKafkaIT {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path directory;

    private static SecuredKafka kafka;
    private static Postgres postgres;

    @BeforeAll
    static void start() throws Exception {
        postgres = Postgres.builder().fsync(false).start();
        kafka = new SecuredKafka(directory);
    }

    @AfterAll
    static void stop() {
        postgres.close();
        if (kafka != null) {
            kafka.close();
        }
    }

    /** The consumer is a second WAR, and the redeployed publisher has a third copy of kafka-clients. */
    @ParameterizedTest
    @CsvSource({
        "SCRAM, outbox",
        "Mutual TLS, outbox",
        "OAuth, outbox",
        "SCRAM, smallrye",
        "Mutual TLS, smallrye",
        "OAuth, smallrye"
    })
    void twoWarsAndARedeploymentOnPayara(String login, String consumer) throws Exception {
        String name = name("payara_" + consumer, login);
        Path home = directory.resolve(name);
        Shop shop = Shop.create(postgres, name);
        kafka.createWithAcls(name);
        String outgoing = kafka.settings(login, name);
        String incoming = outgoing.replace(".outgoing.", ".incoming.").replace("outbox-kafka", consumer + "-kafka")
                + group("orders", name);
        PayaraMicroBuilder builder =
                ShopWar.payara(home).systemProperty(SecuredKafka.ALLOWED_URLS, kafka.tokens.url("/token"));
        SecuredKafka.environment().forEach(builder::environment);
        try (PayaraMicro server = builder.start()) {
            Path first = new ShopWar("first", shop.jdbcUrl(), outgoing, List.of(Orders.class)).forPayara(home);
            server.deploy(first);
            assertThat(Shop.change(server.uri().resolve("first/"), 5)).isEqualTo(204);
            eventually().until(() -> shop.count("outbox_published") == 5);

            server.deploy(new ShopWar("billing", shop.jdbcUrl(), incoming, List.of(Billing.class)).forPayara(home));
            shop.awaitEffects();

            server.undeploy(first);
            server.deploy(new ShopWar("second", shop.jdbcUrl(), outgoing, List.of(Orders.class)).forPayara(home));
            assertThat(Shop.change(server.uri().resolve("second/"), 5)).isEqualTo(204);
            shop.awaitEffects();
            assertCleanLog(server.log());
        }
    }

    /** The broker's certificate names only 127.0.0.1. Payara's configuration hides empty values. */
    @Test
    void anEmptyAlgorithmTurnsOffHostNameVerificationOnPayara() throws Exception {
        String name = "payara_any_host";
        Path home = directory.resolve(name);
        Shop shop = Shop.create(postgres, name);
        kafka.createWithAcls(name);
        String settings = kafka.settings("SCRAM", name).replace("127.0.0.1", "localhost")
                + group("orders-loopback", name)
                + "mp.messaging.outgoing.orders.ssl.endpoint.identification.algorithm=\n"
                + "mp.messaging.outgoing.orders.ssl.keystore.location=\n";
        try (PayaraMicro server = ShopWar.payara(home).start()) {
            server.deploy(new ShopWar("shop", shop.jdbcUrl(), settings, List.of(Orders.class, Billing.class))
                    .forPayara(home));
            assertDelivers(server, shop);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCRAM", "OAuth"})
    void oneWarThatPublishesAndConsumesOnWildFly(String login) throws Exception {
        String name = name("wildfly", login);
        Shop shop = Shop.create(postgres, name);
        WildFly wildFly = WildFly.in(Files.createDirectories(directory.resolve(name)))
                .reactiveMessaging()
                .systemProperty(SecuredKafka.ALLOWED_URLS, kafka.tokens.url("/token"));
        SecuredKafka.environment().forEach(wildFly::systemProperty);
        try (AppServer server = wildFly.deploy(war(login, name, shop).forWildFly(directory.resolve(name)))
                .start()) {
            assertDelivers(server, shop);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCRAM", "OAuth"})
    void oneWarThatPublishesAndConsumesOnOpenLiberty(String login) throws Exception {
        String name = name("liberty", login);
        Shop shop = Shop.create(postgres, name);
        OpenLiberty liberty = OpenLiberty.in(Files.createDirectories(directory.resolve(name)))
                .serverXml(serverXml(shop))
                .reactiveMessaging()
                .file("postgresql.jar", postgres.product().driverJar())
                .systemProperty(SecuredKafka.ALLOWED_URLS, kafka.tokens.url("/token"));
        SecuredKafka.environment().forEach(liberty::systemProperty);
        try (AppServer server = liberty.deploy(war(login, name, shop).forOpenLiberty(directory.resolve(name)))
                .start()) {
            assertDelivers(server, shop);
        }
    }

    private static String serverXml(Shop shop) throws IOException {
        return Files.readString(Path.of("../../../examples/quickstart/server.xml"))
                .replace("h2", "postgresql")
                .replace(
                        "id=\"DefaultDataSource\"",
                        "jndiName=\"jdbc/shop\" isolationLevel=\"TRANSACTION_READ_COMMITTED\"")
                .replaceFirst(
                        "<properties .*", "<properties.postgresql URL=\"" + shop.jdbcUrl() + "\" user=\"postgres\"/>");
    }

    private static ShopWar war(String login, String name, Shop shop) throws Exception {
        kafka.createWithAcls(name);
        String settings = kafka.settings(login, name) + group("orders-loopback", name);
        return new ShopWar("shop", shop.jdbcUrl(), settings, List.of(Orders.class, Billing.class));
    }

    private static String group(String channel, String topic) {
        return "mp.messaging.incoming." + channel + ".group.id=billing." + topic + "\n";
    }

    private static void assertDelivers(AppServer server, Shop shop) throws Exception {
        assertThat(Shop.change(server.uri().resolve("shop/"), 5)).isEqualTo(204);
        shop.awaitEffects();
        assertCleanLog(server.log());
    }

    private static void assertCleanLog(Path log) throws IOException {
        String text = Shop.read(log);
        kafka.assertNoSecretIn(text);
        assertThat(text.lines())
                .noneMatch(line -> line.contains("OUTBOX-204") || line.contains("AuthenticationException"));
    }

    private static String name(String server, String login) {
        return server + "_" + login.toLowerCase(Locale.ROOT).replace(' ', '_');
    }
}
