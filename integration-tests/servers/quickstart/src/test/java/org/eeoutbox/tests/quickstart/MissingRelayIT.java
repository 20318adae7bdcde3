package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import shop.Invoice;
import shop.OrderPlaced;
import shop.Orders;
import shop.Shop;

/** The quickstart's producer with outbox-jpa in place of a starter. MissingRelayTest in outbox-jpa has the table of cases. */
class MissingRelayIT {

    private static final String UNIT = "META-INF/persistence.xml";
    private static final String OF_JPA = "(outbox-(api|jpa)|uuid-creator).*";
    private static final String OF_KAFKA = "(outbox-kafka|outbox-connector-support|kafka-clients|slf4j).*";
    private static final String MESSAGING_API = "(microprofile-)?reactive-.*";

    @AutoClose
    private static PayaraMicro server;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) {
        server = PayaraMicro.builder().quickStart().directory(home).autodeploy().start();
    }

    @Test
    void outboxKafkaWithoutAStarterIsWarnedOf() throws Exception {
        War war = shop("").withLibrariesOf(GettingStarted.WAR, jar -> jar.matches(OF_KAFKA));

        assertThat(warningsOf(war))
                .singleElement()
                .asString()
                .contains("WARNING", "outbox-ejb-relay", "the connector outbox-kafka-", "outbox-starter-local");
    }

    @Test
    void soIsAnotherConnector() throws Exception {
        War war = shop("").withLibrary(Classpath.jar("org.eeoutbox.rabbitmq.RabbitConnector"))
                .withLibrary(Classpath.connectorSupport())
                .withLibrary(Classpath.jar("com.rabbitmq.client.Connection"));

        assertThat(warningsOf(war)).singleElement().asString().contains("the connector ");
    }

    @Test
    void soIsATypedConsumer() throws Exception {
        War war = shop("").withClass(Auditing.class)
                .withLibrariesOf(GettingStarted.LOCAL_WAR, jar -> jar.matches(MESSAGING_API));

        assertThat(warningsOf(war))
                .singleElement()
                .asString()
                .contains("the consumer " + Auditing.class.getName() + ".on");
    }

    @Test
    void anApplicationThatLeavesPublishingToOthersIsNotWarned() throws Exception {
        War war = shop("outbox.relay=off").withLibrariesOf(GettingStarted.WAR, jar -> jar.matches(OF_KAFKA));

        assertThat(warningsOf(war)).isEmpty();
    }

    @Test
    void neitherIsOneWithOutboxJpaAlone() throws Exception {
        assertThat(warningsOf(shop(""))).isEmpty();
    }

    private War shop(String config) throws IOException {
        return War.create(directory.resolve("shop.war"))
                .withClass(Shop.class)
                .withClass(Orders.class)
                .withClass(OrderPlaced.class)
                .withClass(Invoice.class)
                .withResource(UNIT, Files.readString(GettingStarted.QUICKSTART.resolve("src/main/resources/" + UNIT)))
                .withLibrariesOf(GettingStarted.LOCAL_WAR, jar -> jar.matches(OF_JPA))
                .withResource(GettingStarted.CONFIG, "outbox.schema=create\n" + config);
    }

    /** The application still deploys, and takes an order. */
    private static List<String> warningsOf(War war) throws Exception {
        int before = Files.readAllLines(server.log()).size();
        server.deploy(war.path());
        try {
            ShopClient.of(server).post("orders", "application/x-www-form-urlencoded", "total=19.99");
        } finally {
            server.undeploy(war.path());
        }
        return Files.readAllLines(server.log()).stream()
                .skip(before)
                .filter(line -> line.contains("OUTBOX-171"))
                .toList();
    }
}
