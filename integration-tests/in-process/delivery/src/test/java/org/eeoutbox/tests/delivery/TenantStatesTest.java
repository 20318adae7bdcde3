package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.TenantShop.KNOWN;
import static org.eeoutbox.tests.delivery.TenantShop.STORES;
import static org.eeoutbox.tests.delivery.TenantShop.paid;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Status;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.persistence.exceptions.DatabaseException;
import org.eclipse.persistence.sessions.JNDIConnector;
import org.eclipse.persistence.sessions.Session;
import org.eclipse.persistence.sessions.SessionCustomizer;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.relay.StoreStatus.State;
import org.eeoutbox.internal.tenant.Stores;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.spi.Tenants;
import org.eeoutbox.testing.internal.TenantDatabase;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.eeoutbox.tests.delivery.TenantShop.Books;
import org.eeoutbox.tests.delivery.TenantShop.Paid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Unavailable and retired tenants, with the real relay and delivery engine. One attempt would quarantine or skip an event. */
@OutboxTest(
        beans = {TenantShop.class, TenantStatesTest.Catalogue.class, TenantStatesTest.WithoutInbox.class},
        config = {
            "eclipselink.session.customizer=org.eeoutbox.tests.delivery.TenantStatesTest$Logins",
            "mp.messaging.incoming.payments.connector=smallrye-kafka",
            "mp.messaging.incoming.parking.connector=smallrye-kafka",
            "mp.messaging.incoming.skipping.connector=smallrye-kafka",
            "mp.messaging.incoming.batched.connector=smallrye-kafka",
            "mp.messaging.incoming.plain.connector=smallrye-kafka",
            "outbox.relay.heartbeat=100ms",
            "outbox.attempts.min-delay=1ms",
            "outbox.attempts.max-delay=20ms",
            "outbox.attempts.max=1",
            "outbox.consumer.plain.on-failure=skip",
            "outbox.consumer.plain.concurrency=1",
            "outbox.consumer.skipping.on-failure=skip",
            "outbox.consumer.skipping.concurrency=2",
            "outbox.consumer.skipping.spare-threads=16",
            "outbox.consumer.skipping.slow-after=100ms",
            "outbox.consumer.batched.batch-size=5",
            "outbox.consumer.orders.slow-after=100ms",
            "outbox.consumer.payments.on-failure=retry"
        })
@Tag("smoke")
@Tag("guard")
class TenantStatesTest {

    private static final Set<String> RETIRED = ConcurrentHashMap.newKeySet();
    private static final Set<String> LOCKED_USERS = ConcurrentHashMap.newKeySet();
    private static final Set<String> LOCKED_TABLES = ConcurrentHashMap.newKeySet();
    private static final List<String> HANGING = new CopyOnWriteArrayList<>();
    private static final List<String> REFUSED = new CopyOnWriteArrayList<>();
    private static final String ATTEMPTS = "SELECT attempts FROM outbox_waiting WHERE error IS NOT NULL";
    private static volatile CompletableFuture<Void> unlocked;
    private static volatile boolean catalogueIsDown;

    /** Like a second non-XA unit, it fails in the caller's transaction. */
    @Alternative
    @Priority(1)
    @ApplicationScoped
    public static class Catalogue extends TenantShop.ShopTenants {
        @Override
        public boolean isRetired(String tenant) {
            read();
            return RETIRED.contains(tenant);
        }

        @Override
        public boolean exists(String tenant) {
            read();
            if (catalogueIsDown && tenant.equals("acme")) {
                throw new IllegalStateException("The catalogue is down.");
            }
            return super.exists(tenant);
        }

        @Override
        public Optional<String> storeOf(String tenant) {
            read();
            return super.storeOf(tenant);
        }

        private static void read() {
            try {
                if (Ledger.registry().getTransactionStatus() != Status.STATUS_NO_TRANSACTION) {
                    Ledger.registry().setRollbackOnly();
                }
            } catch (NamingException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** Gives each tenant a login of its own, which the relay does not use. */
    public static class Logins implements SessionCustomizer {
        @Override
        public void customize(Session session) {
            JNDIConnector unit = (JNDIConnector) session.getLogin().getConnector();
            session.getLogin().setConnector(new Login(unit.getDataSource()));
        }
    }

    private static final class Login extends JNDIConnector {
        private static final long serialVersionUID = 1L;

        Login(DataSource shared) {
            super(shared);
        }

        @Override
        public Connection connect(Properties properties, Session session) {
            String tenant = LOCKED_USERS.isEmpty() && LOCKED_TABLES.isEmpty() && STORES.isEmpty() ? "" : tenant();
            if (LOCKED_TABLES.contains(tenant)) {
                HANGING.add(tenant);
                unlocked.join();
            }
            try {
                if (LOCKED_USERS.contains(tenant)) {
                    REFUSED.add(tenant);
                    throw new SQLException("The role is not permitted to log in.", "28000");
                }
                DataSource own = STORES.get(tenant);
                return own == null ? super.connect(properties, session) : own.getConnection();
            } catch (SQLException e) {
                throw DatabaseException.sqlException(e);
            }
        }

        private static String tenant() {
            try {
                return CDI.current().select(Tenants.class).get().current().orElse("");
            } catch (ContextNotActiveException e) {
                return "";
            }
        }
    }

    @ApplicationScoped
    public static class WithoutInbox {
        @PersistenceContext
        EntityManager em;

        @Inject
        Tenants tenants;

        @Incoming("plain")
        @Transactional
        public void on(Paid event) {
            em.createNativeQuery(
                            event.name().equals("typo1")
                                    ? "INSERT INTO nowhere VALUES (?)"
                                    : "INSERT INTO effect (name) VALUES (?)")
                    .setParameter(1, tenants.current().orElseThrow() + ":" + event.name())
                    .executeUpdate();
        }
    }

    @Inject
    TestOutbox outbox;

    @Inject
    Books books;

    @Inject
    Stores stores;

    @Inject
    @Any
    Instance<Object> beans;

    private final List<String> dropped = new CopyOnWriteArrayList<>();
    private Nodes nodes;

    @BeforeEach
    void prepare() {
        TenantShop.reset();
        List.of(RETIRED, LOCKED_USERS, LOCKED_TABLES, HANGING, REFUSED).forEach(each -> each.clear());
        unlocked = new CompletableFuture<>();
        catalogueIsDown = false;
        nodes = new Nodes(beans);
    }

    @AfterEach
    void stop() {
        unlocked.complete(null);
        nodes.close();
        STORES.clear();
    }

    private Nodes.Node start() {
        Nodes.Node node = nodes.start();
        node.engine.observe(new CallObserver() {
            @Override
            public Ending started(Call call) {
                return failure -> {};
            }

            @Override
            public void dropped(String channel) {
                dropped.add(channel);
            }
        });
        return node;
    }

    private void place(String tenant, int orders) {
        outbox.runAs(tenant, () -> IntStream.range(0, orders).forEach(order -> books.place("o" + order, "n" + order)));
    }

    /** An unavailable tenant is probed once a second, and its rows wait at least that long. */
    private void skipTheWait() {
        nodes.advance(Duration.ofSeconds(1));
        Nodes.makeRetriesDue();
    }

    private static List<Envelope> payments(String tenant, int count) {
        return IntStream.range(0, count).mapToObj(i -> paid(tenant, "p" + i, 1)).toList();
    }

    private static List<String> effectsOf(String tenant) {
        return Effects.all().stream()
                .filter(each -> each.startsWith(tenant + ":"))
                .toList();
    }

    private static void awaitEffects(String tenant, int count) {
        eventually()
                .untilAsserted(
                        () -> assertThat(effectsOf(tenant)).hasSize(count).doesNotHaveDuplicates());
    }

    @Test
    void aLockedUserCostsNoAttemptAndPausesNoChannel() {
        place("acme", 60);
        place("globex", 20);
        LOCKED_USERS.add("acme");
        start();

        awaitEffects("globex", 20);
        eventually()
                .untilAsserted(
                        () -> assertThat(Effects.strings(ATTEMPTS)).hasSize(60).containsOnly("0"));
        assertThat(nodes.unavailable).isEmpty();
        assertThat(effectsOf("acme")).isEmpty();

        LOCKED_USERS.clear();
        skipTheWait();
        awaitEffects("acme", 60);
    }

    @Test
    void aLockedUsersMessagesAreParkedInOrder() {
        LOCKED_USERS.add("acme");
        List<String> acked =
                start().receive("parking", List.of(paid("acme", "a", 1), paid("acme", "a", 2), paid("globex", "a", 1)));
        eventually().until(() -> acked.size() == 3);
        eventually().untilAsserted(() -> assertThat(Effects.strings(ATTEMPTS)).containsOnly("0"));
        assertThat(Effects.all()).containsExactly("globex:a1");

        LOCKED_USERS.clear();
        skipTheWait();

        eventually().untilAsserted(() -> assertThat(effectsOf("acme")).containsExactly("acme:a1", "acme:a2"));
    }

    @Test
    void withoutTheInboxAProbeTellsALockedUserFromAFaultyStatement() {
        LOCKED_USERS.add("acme");
        List<String> acked = start().receive(
                        "plain", List.of(paid("globex", "typo", 1), paid("acme", "a", 1), paid("globex", "a", 1)));
        awaitEffects("globex", 1);
        assertThat(acked).hasSize(1);

        LOCKED_USERS.clear();
        skipTheWait();

        eventually().until(() -> acked.size() == 3);
        assertThat(Effects.all()).containsExactly("globex:a1", "acme:a1");
    }

    @Test
    void aCatalogueThatIsDownCostsNoAttempt() {
        place("acme", 3);
        place("globex", 3);
        catalogueIsDown = true;
        start();

        awaitEffects("globex", 3);
        eventually().untilAsserted(() -> assertThat(Effects.strings(ATTEMPTS)).containsExactly("0", "0", "0"));

        catalogueIsDown = false;
        skipTheWait();
        awaitEffects("acme", 3);
    }

    @Test
    void tableLocksOfSeveralTenantsLeaveThreadsForLocalEvents() {
        List<String> locked = List.of("acme", "initech", "hooli", "umbrella");
        KNOWN.addAll(locked);
        locked.forEach(tenant -> place(tenant, 25));
        place("globex", 20);
        LOCKED_TABLES.addAll(locked);
        start();

        awaitEffects("globex", 20);
        assertThat(Effects.all()).hasSize(20);

        unlocked.complete(null);
        locked.forEach(tenant -> awaitEffects(tenant, 25));
    }

    @Test
    void aWorkingTenantKeepsAThreadHoweverManyHang() {
        KNOWN.add("initech");
        LOCKED_TABLES.add("initech");
        Nodes.Node node = start();
        node.receive("skipping", payments("initech", 30));
        eventually().until(() -> HANGING.size() == 9);
        node.receive("skipping", payments("globex", 1));
        awaitEffects("globex", 1);

        List<String> others = IntStream.range(0, 30).mapToObj(i -> "t" + i).toList();
        KNOWN.addAll(others);
        LOCKED_TABLES.addAll(others);
        node.receive("skipping", others.stream().map(each -> paid(each, "a", 1)).toList());
        eventually().until(() -> HANGING.size() == 17);
        node.receive(
                "skipping",
                IntStream.range(0, 9).mapToObj(i -> paid("globex", "q" + i, 1)).toList());

        awaitEffects("globex", 10);
        assertThat(HANGING).hasSize(17);
        assertThat(Collections.frequency(HANGING, "initech")).isEqualTo(9);
        unlocked.complete(null);
        eventually().until(() -> Effects.all().size() == 70);
    }

    @Test
    void othersPassAnUnknownTenantOnlyOnceItIsRetired() {
        List<String> acked = start().receive("payments", List.of(paid("initech", "a", 1), paid("acme", "a", 1)));
        eventually().until(() -> Collections.frequency(TenantShop.ASKED, "initech") > 5);
        assertThat(acked).isEmpty();
        assertThat(dropped).isEmpty();

        RETIRED.add("initech");

        eventually().until(() -> acked.size() == 2);
        assertThat(Effects.all()).containsExactly("acme:a1");
        assertThat(dropped).containsExactly("payments");
    }

    @Test
    void aRetiredTenantsRowsCopiesAndBatchesAreDropped() {
        place("acme", 2);
        place("globex", 2);
        LOCKED_USERS.add("acme");
        Nodes.Node node = start();
        List<String> parked = node.receive("parking", List.of(paid("acme", "a", 1), paid("acme", "a", 2)));
        eventually().until(() -> parked.size() == 2);

        RETIRED.add("acme");
        LOCKED_USERS.clear();
        List<String> acked =
                node.receive("batched", List.of(paid("acme", "b", 1), paid("acme", "c", 1), paid("globex", "b", 1)));

        eventually().until(() -> acked.size() == 3);
        skipTheWait();
        eventually()
                .untilAsserted(() -> assertThat(Effects.strings("SELECT id FROM outbox_event UNION ALL SELECT id FROM"
                                + " outbox_waiting UNION ALL SELECT id FROM outbox_quarantine"))
                        .isEmpty());
        assertThat(Effects.all()).containsExactlyInAnyOrder("globex:n0", "globex:n1", "globex:b1");
        assertThat(dropped).containsExactlyInAnyOrder("orders", "orders", "parking", "parking", "batched", "batched");
    }

    @Test
    void aRetiredTenantsMessagesNoLongerWaitForItsStore() throws SQLException {
        try (TenantDatabase acme = new TenantDatabase(TenantShop.EFFECTS)) {
            STORES.put("acme", acme.source());
            stores.refresh().get(0).check();
            acme.stop();
            List<String> acked = start().receive(
                            "skipping", List.of(paid("acme", "a", 1), paid("acme", "a", 2), paid("globex", "a", 1)));
            awaitEffects("globex", 1);
            eventually().until(() -> Collections.frequency(TenantShop.ASKED, "acme") >= 2);

            RETIRED.add("acme");

            eventually().until(() -> acked.size() == 3);
            assertThat(acme.strings("SELECT name FROM effect")).isEmpty();
        }
    }

    @Test
    void theEventsOfARecreatedDatabaseArePublished() throws SQLException {
        try (TenantDatabase acme = new TenantDatabase(TenantShop.EFFECTS)) {
            STORES.put("acme", acme.source());
            Nodes.Node node = start();
            node.serve(stores.refresh().get(0));
            // Without an outage the store notices only after a minute, which RecreatedTablesTest covers.
            acme.stop();
            node.awaitState(stores.listed().get(0), State.UNAVAILABLE);
            acme.execute("DROP ALL OBJECTS");
            acme.execute(TenantShop.EFFECTS);
            acme.resume();
            node.awaitState(stores.listed().get(0), State.AVAILABLE);

            place("acme", 1);

            eventually().untilAsserted(() -> {
                node.pollListed();
                assertThat(acme.strings("SELECT name FROM effect")).containsExactly("acme:n0");
            });
            node.forget(stores.listed().get(0));
        }
    }
}
