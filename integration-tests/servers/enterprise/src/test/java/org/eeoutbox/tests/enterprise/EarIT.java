package org.eeoutbox.tests.enterprise;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Builds examples/enterprise with Maven, and runs it on each server. {@code -Dgroups=liberty} selects one. */
class EarIT {
    private static final String NO_UNIT_FOR_THE_WAR =
            "Could not resolve a persistence unit corresponding to the persistence-context-ref-name \\[outbox/em]";
    private static final String CONSUMER = ".*/Journal.class";

    private static Enterprise enterprise;

    @BeforeAll
    static void build(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        enterprise = Enterprise.build(directory);
    }

    @Test
    @Tag("kit")
    void theTestKitRunsTheEjbJar() throws IOException {
        assertThat(enterprise.runTest("""
                        import org.eeoutbox.testing.junit.*;

                        @OutboxTest
                        class OrdersTest {
                            @jakarta.inject.Inject enterprise.core.Orders orders;

                            @org.junit.jupiter.api.Test
                            void anOrderIsPublished(TestOutbox outbox) {
                                orders.place("1");
                                outbox.relay();
                                org.assertj.core.api.Assertions.assertThat(outbox.published(enterprise.core.OrderEvent.class))
                                        .hasSize(1);
                            }
                        }
                        """)).contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
    }

    @Nested
    @Tag("wildfly")
    @Tag("guards-only")
    class OnWildFly extends EarContract {
        OnWildFly() {
            super(enterprise, WildFlyServer::start);
        }

        @Override
        String unitOutOfReach() {
            return "Unable to resolve explicitly named mapping-file : META-INF/outbox-orm.xml";
        }

        /** WildFly binds the queue in parallel with starting the relay. */
        @Test
        void aQueueThatTheApplicationDefinesIsNotReportedAsMissing() throws Exception {
            int from = server.process().logText().length();
            Archive ear = example.withJms("""
                    outbox.channels=defined,misspelt
                    mp.messaging.outgoing.defined.connector=outbox-jms
                    mp.messaging.outgoing.defined.destination=java:app/jms/defined
                    mp.messaging.outgoing.misspelt.connector=outbox-jms
                    mp.messaging.outgoing.misspelt.destination=jms/odrers
                    """);

            deploy(NAME, ear.module(Enterprise.CORE, core -> core.withClass("", DefinedQueue.class)));

            server.process().awaitLog(from, "OUTBOX-504 Channel 'misspelt' .*'jms/odrers'");
            undeploy();
            assertThat(server.process().logText().substring(from)).doesNotContain("OUTBOX-504 Channel 'defined'");
        }

        /** WildFly prefers a WAR's own classes, so its annotations would be others than the outbox's. */
        @Test
        @Order(REFUSALS)
        void aSecondCopyOfTheApiInAWarIsRefused() throws Exception {
            byte[] api = example.jar("outbox-api");
            assertRefused(
                    ".ear",
                    example.local("").module("shop.war", war -> war.with("WEB-INF/lib/outbox-api.jar", api)),
                    "enterprise.shop.* has its own copy of outbox-api.*provided");
        }

        @Test
        @Order(REFUSALS)
        void aConsumerInTheEjbJarWithTheOutboxInAWarIsRefused() throws Exception {
            assertRefused(
                    ".ear",
                    example.withOutboxAndUnitIn(example.local(""), "shop.war"),
                    "The consumer enterprise.core.Journal.on is in an EJB jar.*outbox-starter-ear");
        }
    }

    @Nested
    @Tag("liberty")
    class OnOpenLiberty extends EarContract {
        OnOpenLiberty() {
            super(enterprise, LibertyServer::start);
        }

        @Override
        String unitOutOfReach() {
            return "has not injected the outbox's EntityManager.*outbox-starter-ear";
        }

        @Test
        void aConsumerInTheEjbJarWorksWithTheOutboxInAWar() throws Exception {
            deploy(NAME, example.withOutboxAndUnitIn(example.local(""), "shop.war"));

            assertEachChangeIsJournaledOnce("in-war");
        }

        /** Both outboxes store what the EJB jar fires, so only the WARs' own events are counted. */
        @Test
        void twoWarsEachPublishThroughTheirOwnKafkaConnector() throws Exception {
            try (OrdersTopic topic = new OrdersTopic()) {
                Archive ear = example.withOutboxAndUnitIn(
                        example.withKafka(topic.producerSettings()), "shop.war", "office.war");
                deploy(NAME, ear.module(Enterprise.CORE, core -> core.without(CONSUMER)));

                fireFromEveryModule("two-wars");

                assertThat(topic.awaitChanges(CHANGES)).containsOnlyOnce("paid", "shipped");
                awaitSettled();
                undeploy();
            }
        }

        @Test
        @Order(REFUSALS)
        void aStarterForWarsInLibIsRefusedWithTheRelayOffToo() throws Exception {
            assertRefused(".ear", example.withWarStarterInLib(example.local("outbox.relay=off")), unitOutOfReach());
        }
    }

    @Nested
    @Tag("liberty")
    class OnOpenLibertyWithoutEjb extends EarFixture {
        OnOpenLibertyWithoutEjb() {
            super(LibertyServer::withoutEjb);
        }

        @Test
        void aWarIsRefusedUnlessItsRelayIsOff() throws Exception {
            deploy("storing.war", war("outbox.relay=off"));
            assertThat(post("storing/open")).isEqualTo(200);
            assertThat(sql("SELECT aggregateid FROM outbox_event")).containsExactly("opening");
            undeploy();

            assertRefused(".war", war(""), "would store events that nothing publishes.*enterpriseBeansLite-4.0");
        }

        private Archive war(String settings) throws IOException {
            Archive war = new Archive()
                    .withClass("WEB-INF/classes/", Opened.class)
                    .withClass("WEB-INF/classes/", OpeningServlet.class)
                    .with("WEB-INF/classes/" + Enterprise.UNIT, Enterprise.OUTBOX_UNIT)
                    .with("WEB-INF/classes/" + Enterprise.CONFIG, "outbox.schema=create\n" + settings);
            enterprise
                    .withWarStarterInLib(enterprise.local(""))
                    .take("lib/.+")
                    .forEach((name, jar) -> war.with("WEB-INF/" + name, jar));
            return war;
        }
    }

    @Nested
    @Tag("payara")
    class OnPayaraServer extends EarContract {
        OnPayaraServer() {
            super(enterprise, DomainServer::payara);
        }

        @Override
        String unlessTheServerObjects(String ours) {
            return NO_UNIT_FOR_THE_WAR;
        }

        @Override
        String unitOutOfReach() {
            return NO_UNIT_FOR_THE_WAR;
        }

        @Test
        void theEjbJarCanFireFirstWithTheOutboxInAWar() throws Exception {
            Archive ear = example.local("outbox.relay=off\noutbox.table.prefix=war_");
            deploy(
                    NAME,
                    example.withOutboxAndUnitIn(ear, "shop.war")
                            .module(Enterprise.CORE, core -> core.without(CONSUMER)));

            assertThat(post("shop/api/orders/ejb-first")).isEqualTo(204);

            awaitRows("SELECT id FROM war_event WHERE aggregateid = 'ejb-first'", 2);
        }

        @Test
        @Order(REFUSALS)
        void aConfigurationFileThatPayaraWouldIgnoreIsRefused() throws Exception {
            Archive ear = example.withOutboxAndUnitIn(example.local(""), "shop.war")
                    .module("shop.war", war -> war.with("WEB-INF/classes/" + Enterprise.CONFIG, "outbox.shards=4"));

            assertRefused(".ear", ear, "The server ignores 'outbox.shards' in .*shop.*Move the file");
        }
    }
}
