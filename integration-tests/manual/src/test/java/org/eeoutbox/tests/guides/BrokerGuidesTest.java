package org.eeoutbox.tests.guides;

import static java.math.BigDecimal.TEN;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Deploys a publishing and a consuming service with the keys of each broker's guide. The kit has no connector, so
 * {@code BrokerPagesTest} gives the same keys to the connectors' bindings.
 */
@Tag("full")
class BrokerGuidesTest {
    private static final String STRICT = "outbox.messaging.strict=true\n";
    private static final String CONCURRENT = "outbox.consumer.orders.concurrency=8\n";
    private static final String GROUP = "mp.messaging.incoming.orders.group.id=billing.orders\n";
    private static final String SERVER = "A server's own setting.";

    @RegisterExtension
    static final Guide KAFKA = new Guide("topics/brokers/kafka.md")
            .notRun("<logging ", "KafkaLogIT starts Open Liberty with it.")
            .notRun("kafka.level", SERVER)
            .notRun("/subsystem=logging", SERVER)
            .notRun("kafka-clients-3.9.2", "WildFlyKafkaClientIT runs it.");

    @RegisterExtension
    static final Guide SECURITY = new Guide("topics/brokers/kafka-security.md");

    @RegisterExtension
    static final Guide JMS = new Guide("topics/brokers/jms.md").notRun("--addlibs", "PayaraMicroRecipeIT runs it.");

    @RegisterExtension
    static final Guide RABBIT = new Guide("topics/brokers/rabbitmq.md");

    @RegisterExtension
    static final Guide AMQP = new Guide("topics/brokers/amqp.md");

    @Test
    void kafka() throws Exception {
        assertPublishes(KAFKA.properties("topic"));
        assertConsumes(KAFKA.properties("incoming.orders.connector") + KAFKA.properties("failure-strategy"));
    }

    @Test
    void anApplicationReadsItsOwnTopic() throws Exception {
        try (Application shop = new Project()
                .properties(STRICT + KAFKA.properties("orders-loopback"))
                .deploy()) {
            shop.assertPrinted("INFO OUTBOX-320 … in the group 'billing.orders'.");
        }
    }

    @Test
    void anObserverExportsInTheBusinessTransaction() throws Exception {
        try (Application shop = new Project()
                .java(Guide.quote("guide/07-kafka.md", "java", "record SaleMade"))
                .java(KAFKA.java("class Export"))
                .properties(STRICT + Guide.quote("guide/07-kafka.md", "properties", "outgoing.sales"))
                .deploy()) {
            shop.outbox().inRolledBackTransaction(() -> shop.call("Orders", "place", TEN));
            shop.call("Orders", "place", TEN);

            assertThat(shop.outbox().committed(shop.type("SaleMade"))).hasSize(1);
        }
    }

    @Test
    void theStartLogsTheLineThatPinsTheGroup() throws Exception {
        try (Application billing = kafkaConsumer().deploy()) {
            billing.assertPrinted("INFO OUTBOX-364 … This line pins it: " + GROUP);
        }
        assertThat(KAFKA.properties("orders.group.id")).endsWith(GROUP);
    }

    @Test
    void aConsumerThatSortsFirstChangesTheGroupUnlessItIsPinned() throws Exception {
        String audit = """
                @ApplicationScoped public class Audit {
                    @Incoming("orders") @Idempotent("audit") public void on(OrderPlaced event) {}
                }""";

        try (Application derived = kafkaConsumer().java(audit).deploy()) {
            derived.assertPrinted("INFO OUTBOX-320 … in the group 'audit.orders'.");
        }
        try (Application pinned = kafkaConsumer().java(audit).properties(GROUP).deploy()) {
            pinned.assertPrinted("INFO OUTBOX-320 … in the group 'billing.orders'.");
        }
    }

    private static Project kafkaConsumer() throws Exception {
        return new Project()
                .without("Orders")
                .java("public record OrderPlaced(UUID orderId, BigDecimal total) {}")
                .properties(
                        STRICT + KAFKA.properties("incoming.orders.connector").replace(GROUP, ""));
    }

    @Test
    void aViewInMemoryNeedsNoInbox() throws Exception {
        try (Application shop = new Project()
                .java("public record Price(String product, BigDecimal amount) {}")
                .java("""
                        @ApplicationScoped public class Prices {
                            @Incoming("prices") public void on(Price price) { System.out.println(price); }
                        }""")
                .properties(STRICT + KAFKA.properties("prices"))
                .deploy()) {
            shop.outbox().receive("prices", "price.changed", "{\"product\":\"tea\",\"amount\":10}");

            shop.assertPrinted("Price[product=tea, amount=10]");
        }
    }

    @Test
    void securedKafka() throws Exception {
        for (String login : List.of("SCRAM-SHA-512", "PKCS12", "OAUTHBEARER")) {
            assertPublishes(SECURITY.properties("connector")
                    + SECURITY.properties(login)
                    + "KAFKA_KEYSTORE_PASSWORD=secret\nKAFKA_CLIENT_SECRET=secret");
        }
    }

    @Test
    void theAllowedUrlIsTheTokenEndpointAndThePropertyThatTheServersAreStartedWith() {
        String[] option = SECURITY.block("sh", "-D").strip().substring(2).split("=", 2);

        assertThat(SECURITY.properties("OAUTHBEARER")).contains("token.endpoint.url=" + option[1] + "\n");
        assertThat(
                        Guide.read(
                                "integration-tests/brokers/production/src/test/java/org/eeoutbox/tests/production/SecuredKafka.java"))
                .contains('"' + option[0] + '"');
    }

    @Test
    void jms() throws Exception {
        assertPublishes(JMS.properties("outgoing.orders.destination=jms") + JMS.properties("message-type"));
        assertPublishes(JMS.properties("outgoing.orders.provider-url"));
        assertConsumes(JMS.properties("incoming.orders.destination=jms") + CONCURRENT);
        assertConsumes(JMS.properties("incoming.orders.provider-url") + JMS.properties("VirtualTopic"));
    }

    @Test
    void theQueueIsCreatedAsInTheTestsOnWildFly() {
        assertThat(
                        Guide.read(
                                "integration-tests/servers/enterprise/src/test/java/org/eeoutbox/tests/enterprise/WildFlyServer.java"))
                .contains(JMS.block("text", "jms-queue").lines().toList().get(1));
    }

    @Test
    void nettysBomIsImportedAsInTheTestsWithArtemis() {
        String pom = Guide.read("pom.xml");
        String version = pom.split("</?netty.version>", -1)[1];
        String client = JMS.block("xml", "artemis-jakarta-client");
        String bom = client.split("</?dependencyManagement>", -1)[1];

        assertThat(client).contains(pom.split("</?artemis.version>", -1)[1]);
        assertThat(bom).contains("netty-bom");
        assertThat(pom.replace("${netty.version}", version).replaceAll("<!--.*-->", ""))
                .containsIgnoringWhitespaces(bom.replaceAll("</?dependencies>", ""));
    }

    @Test
    void rabbitMq() throws Exception {
        assertPublishes(RABBIT.properties("outgoing.orders.connector") + RABBIT.properties("routing-key="));
        assertConsumes(RABBIT.properties("incoming.orders.connector") + RABBIT.properties("routing-keys") + CONCURRENT);
    }

    @Test
    void amqp() throws Exception {
        assertPublishes(AMQP.properties("outgoing.orders.connector") + AMQP.properties("duplicate-detection"));
        assertConsumes(AMQP.properties("incoming"));
    }

    @Test
    void theAmqpConnectorIsDeclaredAsInTheTestsOnPayara() {
        String dependency = AMQP.block("xml", "smallrye-reactive-messaging-amqp");
        String version = dependency.replaceFirst("(?s).*<version>(.*)</version>.*", "$1");

        assertThat(Guide.read("pom.xml")).contains("<smallrye-messaging.version>" + version + "<");
        assertThat(Guide.read("integration-tests/servers/suite/pom.xml")
                        .replace("${smallrye-messaging.version}", version)
                        .replace("<scope>runtime</scope>", ""))
                .containsIgnoringWhitespaces(dependency);
    }

    @Test
    void protonHasTheVersionOfTheTests() {
        String version = AMQP.block("xml", "proton-j").replaceFirst("(?s).*<version>(.*)</version>.*", "$1");

        assertThat(Guide.read("pom.xml")).contains("<proton.version>" + version + "<");
    }

    /** Without a consumer, the deployment fails unless the keys give the channel a connector. */
    private static void assertPublishes(String settings) throws Exception {
        try (Application shop =
                new Project().without("Billing").properties(STRICT + settings).deploy()) {
            shop.call("Orders", "place", TEN);
            shop.outbox().relay();

            assertThat(shop.outbox().published())
                    .extracting(message -> message.channel().orElseThrow())
                    .containsExactly("orders");
        }
    }

    private static void assertConsumes(String settings) throws Exception {
        try (Application billing = new Project()
                .without("Orders")
                .java("public record OrderPlaced(UUID orderId, BigDecimal total) {}")
                .properties(STRICT + settings)
                .deploy()) {
            billing.outbox().receive("orders", "order.placed", "{\"total\":10}");

            billing.assertRows("SELECT total FROM invoice", "10.00");
        }
    }
}
