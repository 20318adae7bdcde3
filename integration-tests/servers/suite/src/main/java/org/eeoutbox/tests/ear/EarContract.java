package org.eeoutbox.tests.ear;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.eeoutbox.tests.Lab;
import org.eeoutbox.tests.Page;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployer;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.OperateOnDeployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Consumers in an EAR that has outbox-api in its lib directory and the rest of the outbox in each of two WARs. */
@NullMarked
@ArquillianTest
@RunAsClient
public abstract class EarContract {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final List<String> OF_EACH_WAR =
            List.of("audit", "called", "called-retry", "inbox", "typed", "typed-retry");

    @ArquillianResource
    @OperateOnDeployment("one-relay")
    URL server;

    @ArquillianResource
    Deployer deployer;

    /** As docs/topics/servers.md describes it. */
    @Deployment(name = "one-relay", testable = false)
    static EnterpriseArchive oneRelay() {
        return withSharedModules(ear(
                "one-relay",
                war("front", "one_").config("outbox.relay", "off").classes(ActionServlet.class),
                war("back", "one_").classes(ActionServlet.class, Ledger.class, Auditor.class)));
    }

    /** The tables that hold an inbox key show whose outbox has made the call. */
    @Deployment(name = "own-tables", testable = false, managed = false)
    static EnterpriseArchive ownTables() {
        return withSharedModules(ear(
                "own-tables",
                war("east", "east_").classes(ActionServlet.class, Ledger.class, Auditor.class),
                war("west", "west_").classes(ActionServlet.class, Ledger.class, Auditor.class)));
    }

    @Deployment(name = "own-events", testable = false, managed = false)
    static EnterpriseArchive ownEvents() {
        return ear(
                "own-events",
                war("sales", "both_").classes(Department.class, Sales.class),
                war("stock", "both_").classes(Department.class, Stock.class));
    }

    @BeforeEach
    void createEffects() throws SQLException {
        try (Connection connection = Lab.database().getConnection();
                Statement sql = connection.createStatement()) {
            sql.execute("CREATE TABLE IF NOT EXISTS ear_effect (consumer varchar(40), id varchar(40))");
        }
    }

    @Test
    void typedConsumersTakeEffectOnceWhicheverWarFires() throws Exception {
        for (String war : List.of("front", "back")) {
            String id = UUID.randomUUID().toString();

            call(war, "fire", id);

            awaitSettled("one_");
            assertThat(effects(id)).as(war).containsExactly("audit", "plain", "typed", "typed-retry");
        }
    }

    @Test
    void methodsThatTheApplicationCallsTakeEffectOnce() throws Exception {
        String id = UUID.randomUUID().toString();

        for (int delivery = 0; delivery < 2; delivery++) {
            call("back", "ledger", id);
            call("back", "ejb", id);
            call("front", "ejb", id);
            call("front", "inbox", id);
        }

        assertThat(effects(id)).containsExactly("called", "called-retry", "ejb", "inbox");
    }

    @Test
    void eachWarUsesItsOwnInbox() throws Exception {
        deployer.deploy("own-tables");
        try {
            assertTakesEffectOnce("west");
            assertThat(column("SELECT consumer FROM west_inbox")).containsExactlyInAnyOrderElementsOf(OF_EACH_WAR);
            assertThat(column("SELECT consumer FROM east_inbox"))
                    .as("the EJB module uses the inbox of the first WAR by name")
                    .containsExactly("ejb");

            assertTakesEffectOnce("east");
            assertThat(column("SELECT consumer FROM west_inbox")).containsExactlyInAnyOrderElementsOf(OF_EACH_WAR);
            assertThat(column("SELECT consumer FROM east_inbox WHERE consumer <> 'ejb'"))
                    .containsExactlyInAnyOrderElementsOf(OF_EACH_WAR);
        } finally {
            deployer.undeploy("own-tables");
        }
    }

    private void assertTakesEffectOnce(String war) throws Exception {
        String id = UUID.randomUUID().toString();

        for (String action : List.of("fire", "ledger", "ledger", "ejb", "ejb", "inbox", "inbox")) {
            call(war, action, id);
        }

        awaitSettled(war + "_");
        assertThat(effects(id))
                .as(war)
                .containsExactly("audit", "called", "called-retry", "ejb", "inbox", "plain", "typed", "typed-retry");
    }

    @Test
    void eachWarRelaysItsOwnEventsFromSharedTables() throws Exception {
        List<String> ids = new ArrayList<>();
        deployer.deploy("own-events");
        try {
            for (int request = 0; request < 20; request++) {
                String id = UUID.randomUUID().toString();
                call("sales", "fire", id);
                call("stock", "fire", id);
                ids.add(id);
            }
            awaitSettled("both_");
        } finally {
            deployer.undeploy("own-events");
        }

        for (String id : ids) {
            assertThat(effects(id))
                    .containsExactly("sales.changed", "sales.reported", "stock.changed", "stock.reported");
        }
    }

    private static TestWar war(String name, String tablePrefix) {
        return new TestWar(name + ".war")
                .libraries("(?!outbox-api-).*")
                .classes(Effects.class)
                .unit(Server.current().dataSource())
                .config("outbox.schema", "create")
                .config("outbox.table.prefix", tablePrefix)
                // Only @Retry can then make up for a failure.
                .config("outbox.attempts.max", "1");
    }

    private static EnterpriseArchive ear(String name, TestWar... wars) {
        EnterpriseArchive ear =
                ShrinkWrap.create(EnterpriseArchive.class, name + ".ear").addAsLibraries(TestWar.jars("outbox-api-.*"));
        for (TestWar war : wars) {
            ear.addAsModule(war.build().addAsWebResource(new StringAsset("up"), "index.html"));
        }
        return ear;
    }

    private static EnterpriseArchive withSharedModules(EnterpriseArchive ear) {
        return ear.addAsLibrary(
                        ShrinkWrap.create(JavaArchive.class, "events.jar").addClass(Transfer.class))
                .addAsModule(ShrinkWrap.create(JavaArchive.class, "shared.jar").addClass(SharedEjb.class));
    }

    private void call(String war, String action, String id) throws MalformedURLException {
        assertThat(Page.read(
                        URI.create(server.toString()).resolve("/" + war + "/").toURL(), "do/" + action + "?id=" + id))
                .isEqualTo("done");
    }

    private static void awaitSettled(String prefix) {
        String unsettled = "SELECT type FROM " + prefix + "event UNION ALL SELECT type FROM " + prefix + "waiting";
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(column(unsettled)).isEmpty());
    }

    private static List<String> effects(String id) throws SQLException {
        return column("SELECT consumer FROM ear_effect WHERE id = '" + id + "' ORDER BY consumer");
    }

    private static List<String> column(String query) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = Lab.database().getConnection();
                Statement sql = connection.createStatement();
                ResultSet rows = sql.executeQuery(query)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }
}
