package org.eeoutbox.jms;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.QueueBrowser;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.eeoutbox.lab.ArtemisBroker;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The quickstart on Payara Micro, with Artemis's client in the WAR and the broker in a process of its own. */
class KilledRelayIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final int ORDERS = 20;
    private static final String DUPLICATE_DETECTED = "AMQ222059";

    /** What artemis-jakarta-client adds to the starter. */
    private static final String CLIENT_JARS = "(artemis-(jakarta-client|core-client|commons|selector)|jgroups"
            + "|commons-(beanutils|logging|collections)|netty-transport-(classes|native)-(epoll|kqueue))-.*";

    /** The consumer has a queue of its own, so that the published messages stay to be counted. */
    private static final String CONFIG = """
            outbox.schema=create
            mp.messaging.connector.outbox-jms.initial-context-factory=\
            org.apache.activemq.artemis.jndi.ActiveMQInitialContextFactory
            mp.messaging.connector.outbox-jms.provider-url=@url@
            mp.messaging.outgoing.orders.connector=outbox-jms
            mp.messaging.incoming.orders-loopback.connector=outbox-jms
            mp.messaging.incoming.orders-loopback.destination=billing
            """;

    @AutoClose
    private final Postgres database = Postgres.start();

    @AutoClose
    private final ArtemisBroker broker = new ArtemisBroker("orders", "billing");

    @Test
    void aKillBetweenAckAndSettlementLeavesNoDuplicateInTheQueue(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        try (PayaraMicro server = start(directory);
                ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(broker.url());
                JMSContext jms = factory.createContext()) {
            awaitReady(server);
            holdSettlement();
            placeOrders(server.uri());
            await("a settlement")
                    .atMost(TIMEOUT)
                    .until(() -> !sql("SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep'")
                            .isEmpty());

            server.kill();
            abortSettlement();
            List<String> events = sql("SELECT id FROM outbox_event");
            List<String> sentBeforeTheKill = queuedIds(jms);
            assertThat(events).hasSize(ORDERS);
            assertThat(sentBeforeTheKill).isNotEmpty().isSubsetOf(events);
            assertThat(duplicatesInTheBrokersLog()).isEmpty();

            server.start();
            awaitReady(server);
            awaitAllOrdersIn("outbox_published");
            assertThat(queuedIds(jms)).containsExactlyInAnyOrderElementsOf(events);
            assertThat(duplicatesInTheBrokersLog()).as("second sends").contains(sentBeforeTheKill);

            forwardToTheConsumer(jms);
            awaitAllOrdersIn("invoice");
        }
    }

    private PayaraMicro start(Path directory) throws IOException {
        String unit = Files.readString(Path.of("../../examples/quickstart/src/main/resources/META-INF/persistence.xml"))
                .replace("<mapping-file>", "<jta-data-source>jdbc/shop</jta-data-source><mapping-file>")
                .replace("drop-and-create", "create");
        War war = War.copy(ServerContract.QUICKSTART, directory)
                .withLibrary(Classpath.jar(JmsConnector.class.getName()))
                .withLibrary(Classpath.connectorSupport())
                .withResource("META-INF/persistence.xml", unit)
                .withResource("META-INF/microprofile-config.properties", CONFIG.replace("@url@", broker.url()));
        for (String jar : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (new File(jar).getName().matches(CLIENT_JARS)) {
                war.withLibrary(Path.of(jar));
            }
        }
        return PayaraMicro.builder()
                .quickStart()
                .directory(directory.resolve("server"))
                .library(database.product().driverJar())
                .jdbcResource(JdbcResource.of("jdbc/shop", database))
                .deploy(war.path(), "/shop")
                .start();
    }

    private static void awaitReady(PayaraMicro server) {
        server.awaitReady(server.uri().resolve("shop/api/orders/invoices"), TIMEOUT);
    }

    private static void placeOrders(URI server) throws IOException, InterruptedException {
        HttpRequest order = HttpRequest.newBuilder(server.resolve("shop/api/orders"))
                .timeout(TIMEOUT)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString("total=1"))
                .build();
        for (int i = 0; i < ORDERS; i++) {
            HttpResponse<String> response = Http.client().send(order, HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as("%s", response.body()).isEqualTo(204);
        }
    }

    /** The relay moves an event to this table only after its ack. */
    private void holdSettlement() throws SQLException {
        sql(
                "CREATE FUNCTION hold() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN LOOP PERFORM pg_sleep(60); END LOOP; END'");
        sql("CREATE TRIGGER hold BEFORE INSERT ON outbox_published FOR EACH ROW EXECUTE FUNCTION hold()");
    }

    /** A session inside a statement does not notice that its client has died. */
    private void abortSettlement() throws SQLException {
        sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                + " WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()");
        sql("DROP TRIGGER hold ON outbox_published");
    }

    private void awaitAllOrdersIn(String table) {
        await(table)
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(sql("SELECT 1 FROM " + table)).hasSize(ORDERS));
    }

    /** The log from the first dropped duplicate on. Artemis prints each with its properties, and no other message. */
    private String duplicatesInTheBrokersLog() throws IOException {
        String log = new String(Files.readAllBytes(broker.log()), UTF_8);
        int first = log.indexOf(DUPLICATE_DETECTED);
        return first < 0 ? "" : log.substring(first);
    }

    private static List<String> queuedIds(JMSContext jms) throws JMSException {
        List<String> ids = new ArrayList<>();
        try (QueueBrowser browser = jms.createBrowser(jms.createQueue("orders"))) {
            Enumeration<?> messages = browser.getEnumeration();
            while (messages.hasMoreElements()) {
                ids.add(((Message) messages.nextElement()).getStringProperty("ce_id"));
            }
        }
        return ids;
    }

    private static void forwardToTheConsumer(JMSContext jms) {
        try (JMSConsumer orders = jms.createConsumer(jms.createQueue("orders"))) {
            for (int i = 0; i < ORDERS; i++) {
                jms.createProducer().send(jms.createQueue("billing"), orders.receive(TIMEOUT.toMillis()));
            }
        }
    }

    /** Returns the first column of a query, and nothing for other statements. */
    private List<String> sql(String text) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = database.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            if (statement.execute(text)) {
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
        }
        return values;
    }
}
