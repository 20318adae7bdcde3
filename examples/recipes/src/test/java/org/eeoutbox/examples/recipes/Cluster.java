package org.eeoutbox.examples.recipes;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import javax.sql.DataSource;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.eeoutbox.lab.WildFly;

/** Payara Micro with EclipseLink, and WildFly with Hibernate, which run the recipes on one PostgreSQL database. */
final class Cluster implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofMinutes(4);

    private static final Path STARTER = Path.of("../../integration-tests/servers/quickstart-local/target/shop.war");

    private static final String UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="recipes">
                <jta-data-source>jdbc/shop</jta-data-source>
                <mapping-file>META-INF/outbox-orm.xml</mapping-file>
              </persistence-unit>
            </persistence>
            """;

    /** Lets Payara tick every second. WildFly keeps the recipe's own schedule. */
    private static final String FAST_TIMER = """
            <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
              <enterprise-beans>
                <session>
                  <ejb-name>DailyReport</ejb-name>
                  <timer>
                    <schedule><second>*</second><minute>*</minute><hour>*</hour></schedule>
                    <timeout-method><method-name>tick</method-name></timeout-method>
                    <persistent>false</persistent>
                  </timer>
                </session>
              </enterprise-beans>
            </ejb-jar>
            """;

    private final Deque<Runnable> stops = new ArrayDeque<>();
    private final List<URI> nodes = new ArrayList<>();
    private final Postgres postgres = Postgres.start();

    DataSource database() {
        return postgres.dataSource();
    }

    /** The address of each node's resources. */
    List<URI> nodes() {
        return List.copyOf(nodes);
    }

    void start(Path directory, URI webhook) throws IOException {
        War fast = war(directory.resolve("fast"), webhook).withFile("WEB-INF/ejb-jar.xml", FAST_TIMER);
        PayaraMicro payara = PayaraMicro.builder()
                .quickStart()
                .directory(directory.resolve("payara"))
                .library(postgres.product().driverJar())
                .jdbcResource(JdbcResource.of("jdbc/shop", postgres).with("ApplicationName", "payara"))
                .deploy(fast.path(), "/recipes")
                .start();
        stops.push(payara::close);
        AppServer wildFly = WildFly.in(directory.resolve("wildfly"))
                .dataSource("java:/jdbc/shop", postgres.jdbcUrl(), postgres.user(), postgres.password())
                .cli("/subsystem=datasources/data-source=shop/connection-properties=ApplicationName:add(value=wildfly)")
                .deploy(war(directory, webhook).path())
                .start();
        stops.push(wildFly::close);
        nodes.add(payara.uri().resolve("recipes/api/"));
        nodes.add(wildFly.uri().resolve("recipes/api/"));
        payara.awaitReady(nodes.get(0).resolve("shipments"), TIMEOUT);
    }

    private static War war(Path directory, URI webhook) throws IOException {
        String config = RecipePagesTest.readme("outbox.consumer.shipments") + "webhook.url=" + webhook
                + "\nwebhook.secret=" + Endpoint.SECRET + "\n";
        War war = War.create(directory.resolve("recipes.war"))
                .withLibrariesOf(STARTER, jar -> true)
                .withLibrary(Classpath.jar("com.standardwebhooks.Webhook"))
                .withResource("META-INF/persistence.xml", UNIT)
                .withResource("META-INF/microprofile-config.properties", config);
        for (Class<?> type : List.of(
                ClusterApplication.class,
                Caller.class,
                DailyReport.class,
                ReportDue.class,
                Refunds.class,
                IdempotentRequests.class,
                StoredResponse.class,
                ShipmentWebhook.class,
                WebhookHolds.class,
                WebhookHold.class,
                OrderShipped.class)) {
            war.withClass(type);
        }
        return war;
    }

    @Override
    public void close() {
        try (postgres) {
            stops.forEach(Runnable::run);
        }
    }
}
