package org.eeoutbox.tests.enterprise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import org.eeoutbox.tests.serverdefaults.ledger.Bookkeeper;
import org.eeoutbox.tests.serverdefaults.ledger.FirstCharges;
import org.eeoutbox.tests.serverdefaults.ledger.Ledger;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** What the example does on every server. Refused layouts come last, since they leave some servers damaged. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class EarContract extends EarFixture {
    static final String NAME = "enterprise.ear";
    static final String[] CHANGES = {"placed", "paid", "shipped", "reminded"};
    static final int REFUSALS = Order.DEFAULT + 1;

    /** An undeployment has to wait for each of the running calls. */
    private static final String FOUR_CALLS = "outbox.consumer.charges.concurrency=4\n";

    final Enterprise example;

    EarContract(Enterprise example, Launcher launcher) {
        super(launcher);
        this.example = example;
    }

    @Test
    @Tag("guard")
    void eventsOfEveryModuleTakeEffectOnceAcrossARedeployment() throws Exception {
        Archive ear = example.local("outbox.attempts.max=1000\noutbox.attempts.max-delay=1s\n");
        int from = server.process().logText().length();
        deploy(NAME, ear);
        assertEachChangeIsJournaledOnce("first");
        assertThat(Pattern.compile("OUTBOX-200")
                        .matcher(server.process().logText().substring(from))
                        .results())
                .as("relays")
                .hasSize(1);

        sql("ALTER TABLE journalentry ADD CONSTRAINT closed CHECK (purchase <> 'held')");
        fireFromEveryModule("held");
        awaitRows("SELECT id FROM outbox_waiting WHERE aggregateid = 'held'", CHANGES.length);
        undeploy();
        sql("ALTER TABLE journalentry DROP CONSTRAINT closed");
        assertThat(journal("held")).isEmpty();
        deploy(NAME, ear);

        assertEachChangeIsJournaledOnce("second");
        assertThat(journal("first")).containsExactlyInAnyOrder(CHANGES);
        assertThat(journal("held")).containsExactlyInAnyOrder(CHANGES);
    }

    @Test
    @Tag("guard")
    void consumersStopBeforeTheEjbsThatTheyCall() throws Exception {
        undeployUnderLoad("wars_", example.local(FOUR_CALLS + "outbox.table.prefix=wars_"));
    }

    @Test
    void consumersStopBeforeTheEjbsOfAnEarWithoutAWar() throws Exception {
        undeployUnderLoad(
                "jar_",
                example.local(FOUR_CALLS + "outbox.table.prefix=jar_").without(".*[.]war|META-INF/application.xml"));
    }

    /** The backlog stays behind, so each caller needs tables with a prefix of its own. */
    private void undeployUnderLoad(String prefix, Archive ear) throws Exception {
        sql("DROP TABLE IF EXISTS booking; CREATE TABLE booking (account text)");
        int from = server.process().logText().length();
        List<Class<?>> classes = List.of(Bookkeeper.class, Bookkeeper.Charged.class, Ledger.class, FirstCharges.class);
        deploy(NAME, ear.module(Enterprise.CORE, core -> classes.forEach(type -> core.withClass("", type))));
        awaitRows("SELECT account FROM booking LIMIT 10", 10);

        undeploy();

        assertThat(sql("SELECT count(*) FROM booking")).isEqualTo(sql("SELECT count(*) FROM " + prefix + "inbox"));
        assertThat(server.process().logText().substring(from).lines())
                .noneMatch(line -> line.contains(Bookkeeper.FAILED) || line.contains("OUTBOX-226"));
    }

    /** Has a name of its own: Open Liberty finds no health checks in an EAR that it has checked, removed and got again. */
    @Test
    void consoleHealthAndMetricsShowTheRelay() throws Exception {
        deploy("watched.ear", example.local(""));
        assertEachChangeIsJournaledOnce("watched");

        assertThat(getAsOperator("office/outbox-console/")).contains("orders");
        assertThat(getAsOperator("office/outbox-console/consumers")).contains("journal");
        await().atMost(EarServer.TIMEOUT)
                .untilAsserted(() -> assertThat(get(server.health()))
                        .contains("outbox-relay", "outbox-tables", "outbox-channels")
                        .doesNotContain("DOWN"));
        await().atMost(EarServer.TIMEOUT)
                .untilAsserted(() -> assertThat(get(server.metrics()))
                        .containsPattern("outbox_\\w*published\\w*\\{[^}]*channel=\"orders\"[^}]*} 4"));
    }

    @Test
    void eventsTravelThroughTheServersJms() throws Exception {
        deploy(NAME, example.withJms("""
                mp.messaging.outgoing.orders.connector=outbox-jms
                mp.messaging.outgoing.orders.destination=jms/orders
                mp.messaging.incoming.orders-loopback.connector=outbox-jms
                mp.messaging.incoming.orders-loopback.destination=jms/orders
                """));

        assertEachChangeIsJournaledOnce("jms");
    }

    @Test
    void eventsTravelThroughKafkaAndAnUndeploymentRepeatsNone() throws Exception {
        sql("CREATE TABLE worklog (item text)");
        try (OrdersTopic topic = new OrdersTopic()) {
            Archive ear = example.withKafka(topic.settings() + topic.workSettings());
            deploy(NAME, ear.module(Enterprise.CORE, core -> core.withClass("", Worklog.class)));

            assertEachChangeIsJournaledOnce("kafka");
            assertThat(topic.awaitChanges(CHANGES)).containsExactlyInAnyOrder(CHANGES);
            assertThat(get(server.health())).contains("incoming orders-loopback", "consumes 1 partition");
            await().atMost(EarServer.TIMEOUT)
                    .untilAsserted(() -> assertThat(get(server.metrics()))
                            .containsPattern("outbox_consumer_partition_lag\\{[^}]*topic=\"orders\"[^}]*} 0"));

            topic.sendWork("slow", 30);
            topic.sendWork("fast", 20);
            awaitRows("SELECT item FROM worklog WHERE item LIKE 'fast%'", 20);
            undeploy();

            assertThat(sql("SELECT item FROM worklog")).hasSize(50).doesNotHaveDuplicates();
            assertThat(topic.committedWork()).isEqualTo(50);
        }
    }

    /** The outbox is in lib, from where the servers show it neither the EJB jar's beans nor a WAR's. */
    @Test
    void startupBeansProvidersAndFurtherConsumersWork() throws Exception {
        Archive ear = example.local("")
                .module(
                        Enterprise.CORE,
                        core -> List.of(Opened.class, Opening.class, Auditor.class, Stamps.class)
                                .forEach(type -> core.withClass("", type)))
                .module("office.war", war -> war.withClass("WEB-INF/classes/", Dashboard.class));

        deploy(NAME, ear);

        awaitRows("SELECT id FROM journalentry WHERE purchase = 'opening'", 2);
        awaitSettled();
        assertThat(journal("opening")).containsExactlyInAnyOrder("auditor", "dashboard");
        assertThat(sql("SELECT headers FROM outbox_published WHERE aggregateid = 'opening'"))
                .singleElement()
                .asString()
                .contains("stamped");
    }

    @Test
    void aWarAndTheEjbJarCancelScheduledEvents() throws Exception {
        deploy(
                NAME,
                example.local("")
                        .module(
                                Enterprise.CORE,
                                core -> core.withClass("", Deadline.class).withClass("", Deadlines.class))
                        .module("shop.war", war -> war.withClass("WEB-INF/classes/", DeadlineServlet.class)));
        String waiting =
                "SELECT EXTRACT(YEAR FROM available_at AT TIME ZONE 'UTC') FROM outbox_waiting WHERE aggregateid = 'unpaid'";

        assertThat(post("shop/deadline?year=2998")).isEqualTo(200);
        assertThat(post("shop/deadline?year=2999")).isEqualTo(200);
        assertThat(sql(waiting)).containsExactly("2999");

        assertThat(post("shop/deadline?year=2020&year=2999")).isEqualTo(200);
        awaitRows(waiting, 0);
        assertThat(sql("SELECT id FROM outbox_published WHERE aggregateid = 'unpaid'"))
                .hasSize(1);
    }

    @Test
    @Order(REFUSALS)
    void aStarterForWarsInLibIsRefused() throws Exception {
        assertRefused(
                ".ear",
                example.withWarStarterInLib(example.local("")),
                unlessTheServerObjects("would store events that nothing publishes.*outbox-starter-ear"));
    }

    @Test
    @Order(REFUSALS)
    void theUnitInTheEjbJarAndTheOutboxInAWarAreRefused() throws Exception {
        Archive ear = example.withOutboxIn(example.local(""), "shop.war");

        assertRefused(".ear", ear, unitOutOfReach());
        assertRefused(
                ".ear",
                ear.module(Enterprise.CORE, Enterprise::removeMappingFile),
                unlessTheServerObjects("No persistence unit of the application includes.*outbox-starter-ear"));
    }

    @Test
    @Order(REFUSALS)
    void anEjbJarThatWasBuiltWithoutTheProcessorIsRefused() throws Exception {
        assertRefused(
                ".ear",
                Enterprise.withoutGeneratedClasses(example.local("")),
                "No EJB jar hosts the outbox.*-proc:full");
    }

    @Test
    @Order(REFUSALS)
    void anEjbJarThatWasBuiltWithoutTheMappingFileIsRefusedForThatAlone() throws Exception {
        int from = server.process().logText().length();

        assertRefused(
                ".ear",
                Enterprise.withoutGeneratedClasses(example.local(""))
                        .module(Enterprise.CORE, Enterprise::removeMappingFile),
                "No persistence unit of the application includes.*rebuild that jar");

        assertThat(server.process().logText().substring(from)).doesNotContain("No EJB jar hosts", "nothing publishes");
    }

    @Test
    @Order(REFUSALS)
    void aSecondCopyOfTheRelayIsRefused() throws Exception {
        assertRefused(
                ".ear",
                example.local("").with("lib/second-relay.jar", example.jar("outbox-ejb-relay")),
                "has outbox-ejb-relay twice.*exclude");
    }

    @Test
    @Order(REFUSALS)
    void aProviderThatTheOutboxCannotSeeIsRefused() throws Exception {
        assertRefused(
                ".ear",
                example.local("").module("shop.war", war -> war.withClass("WEB-INF/classes/", Stamps.class)),
                "The HeaderProvider of .*Stamps would be ignored.*Move it");
    }

    @Test
    @Order(REFUSALS)
    void settingsInAWarAreRefused() throws Exception {
        String settings = "mp.messaging.outgoing.orders.connector=outbox-jms";
        assertRefused(
                ".ear",
                example.withJms("")
                        .module("shop.war", war -> war.with("WEB-INF/classes/" + Enterprise.CONFIG, settings)),
                "'mp.messaging.outgoing.orders.connector' in .*Move .* EJB jar");
    }

    /** The message for a layout in which a WAR sees the reference {@code outbox/em}, but no unit. */
    String unlessTheServerObjects(String ours) {
        return ours;
    }

    /** The message for a unit in the EJB jar that names the mapping file in a WAR. */
    abstract String unitOutOfReach();

    void assertEachChangeIsJournaledOnce(String order) throws Exception {
        fireFromEveryModule(order);
        awaitRows("SELECT DISTINCT description FROM journalentry WHERE purchase = '" + order + "'", CHANGES.length);
        awaitSettled();
        assertThat(journal(order)).containsExactlyInAnyOrder(CHANGES);
        assertThat(journal("unknown")).isEmpty();
    }

    /** The EJB and each WAR also fire in a transaction that rolls back. The timer follows by itself. */
    void fireFromEveryModule(String order) throws Exception {
        assertThat(post("shop/api/orders/" + order)).isEqualTo(204);
        assertThat(post("shop/api/orders/" + order + "/pay")).isEqualTo(204);
        assertThat(post("office/api/orders/" + order + "/ship")).isEqualTo(204);
        assertThat(post("shop/api/orders/" + order)).isEqualTo(500);
        assertThat(post("shop/api/orders/unknown/pay")).isEqualTo(500);
        assertThat(post("office/api/orders/unknown/ship")).isEqualTo(500);
    }

    void awaitSettled() {
        awaitRows("SELECT id FROM outbox_event UNION ALL SELECT id FROM outbox_waiting", 0);
    }

    List<String> journal(String order) throws SQLException {
        return sql("SELECT description FROM journalentry WHERE purchase = '" + order + "'");
    }
}
