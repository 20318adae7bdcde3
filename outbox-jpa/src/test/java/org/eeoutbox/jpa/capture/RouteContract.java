package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.jpa.DatabaseServer.strings;
import static org.eeoutbox.jpa.wiring.stores.TestStores.CHANNELS;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.eeoutbox.OutboxCaptureException;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.jpa.DatabaseServer;
import org.eeoutbox.jpa.capture.tenant.RouteCheck;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.jpa.wiring.stores.CurrentStore.Scope;
import org.eeoutbox.jpa.wiring.stores.TestStores;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Capture on a connection that the provider has taken from another data source than the store's. */
abstract class RouteContract {

    private static final Logger LOG = Logger.getLogger("org.eeoutbox.capture");

    private final List<EntityManagerFactory> units = new ArrayList<>();
    private final List<String> statements = new ArrayList<>();
    private TestStores application;
    private RouteCheck guard;

    /** The database of the persistence unit, with the tables and without events. */
    abstract DataSource home();

    /** The same by another URL, as a user with the application's role only. */
    abstract DataSource homeByAnotherUrl();

    /** A tenant's database, with tables in which nothing has happened. */
    abstract DataSource tenant();

    /** Gives the databases the state that is described above. */
    abstract void reset();

    @BeforeEach
    void prepare() {
        reset();
        deploy(TestStores.withoutBean(home(), Schema.Mode.VALIDATE), true);
    }

    @AfterEach
    void close() {
        LOG.setFilter(null);
        units.forEach(EntityManagerFactory::close);
    }

    private void deploy(TestStores stores, boolean hasRelay) {
        application = stores;
        stores.stores.refresh();
        stores.stores.defaultStore().check();
        guard = new RouteCheck(hasRelay, stores.stores::hasEverListed);
    }

    @ParameterizedTest
    @EnumSource
    void aDatabaseIsRefusedUntilARelayHasRegisteredThere(Provider provider) {
        EntityManagerFactory routed = unit(provider, tenant());

        assertThatThrownBy(() -> fire(routed, "acme"))
                .isInstanceOf(OutboxCaptureException.class)
                .hasMessageContainingAll("another database", "no relay has registered", "Tenants")
                .hasMessageNotContaining("jdbc:");
        assertThat(events(tenant())).isEmpty();

        registerRelay(tenant());
        fire(routed, "acme");
        assertThat(events(tenant())).containsExactly("acme");
        assertThat(events(home())).isEmpty();
    }

    /** A copy brings the original's registration along, whether or not it gets a relay. */
    @ParameterizedTest
    @EnumSource
    void aCopyOfTheDatabaseIsNamedOnce(Provider provider) {
        registerRelay(tenant());
        List<String> log = new ArrayList<>();
        LOG.setFilter(entry -> !log.add(entry.getMessage()));
        EntityManagerFactory routed = unit(provider, tenant());

        fire(routed, "first");
        fire(routed, "second");

        assertThat(statements).isEmpty();
        assertThat(events(tenant())).containsExactly("first", "second");
        assertThat(log).singleElement().asString().startsWith("OUTBOX-176").contains("(acme)", "copy");
    }

    @Test
    void aDatabaseWithTablesAndARelayOfItsOwnIsNotTakenForACopy() {
        String shift = "UPDATE outbox_schema SET applied_at = applied_at %s INTERVAL '1' SECOND";
        DatabaseServer.execute(tenant(), shift.formatted("+"));
        try {
            registerRelay(tenant());
            List<String> log = new ArrayList<>();
            LOG.setFilter(entry -> !log.add(entry.getMessage()));

            fire(unit(Provider.HIBERNATE, tenant()), "acme");

            assertThat(events(tenant())).containsExactly("acme");
            assertThat(log).isEmpty();
        } finally {
            DatabaseServer.execute(tenant(), shift.formatted("-"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void theStoresOwnUrlCostsNoStatement(Provider provider) {
        EntityManagerFactory unit = unit(provider, home());

        fire(unit, "acme");

        assertThat(statements).isEmpty();
        assertThat(events(home())).containsExactly("acme");
    }

    @ParameterizedTest
    @EnumSource
    void anotherUrlOfTheSameDatabaseIsLookedAtOnceAndNeedsNoRelay(Provider provider) {
        EntityManagerFactory unit = unit(provider, homeByAnotherUrl());

        fire(unit, "first");
        assertThat(statements).isNotEmpty();
        fire(unit, "second");

        assertThat(statements).isEmpty();
        assertThat(events(home())).containsExactly("first", "second");
    }

    @Test
    void aNodeWithoutARelayOnlyWarns() {
        deploy(TestStores.withoutBean(home(), Schema.Mode.VALIDATE), false);
        List<String> log = new ArrayList<>();
        LOG.setFilter(entry -> !log.add(entry.getMessage()));
        EntityManagerFactory routed = unit(Provider.HIBERNATE, tenant());

        fire(routed, "first");
        fire(routed, "second");

        assertThat(statements).isEmpty();
        assertThat(events(tenant())).containsExactly("first", "second");
        assertThat(log).singleElement().asString().startsWith("OUTBOX-163");
    }

    @Test
    void aListedDatabaseTakesItsOwnTenantsEventsOnly() {
        TestStores bean = TestStores.withBean(home(), Schema.Mode.VALIDATE);
        bean.listed.put("acme", tenant());
        deploy(bean, true);
        registerRelay(tenant());
        EntityManagerFactory routed = unit(Provider.HIBERNATE, tenant());

        fire(routed, "acme");

        assertThatThrownBy(() -> fire(routed, "globex"))
                .isInstanceOf(OutboxCaptureException.class)
                .hasMessageContaining("the store 'default' of the tenant 'globex'");
        assertThat(events(tenant())).containsExactly("acme");
        assertThat(events(home())).isEmpty();
    }

    @Test
    void aStoreOfAnotherKindIsRefusedBeforeItGetsTables() {
        JdbcDataSource h2 = new JdbcDataSource();
        h2.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        TestStores bean = TestStores.withBean(home(), Schema.Mode.CREATE);
        bean.listed.put("acme", h2);
        deploy(bean, true);

        assertThatThrownBy(() -> bean.scopeOf("acme"))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining("The store 'acme' is a h2 database");
        assertThat(strings(h2, "SELECT table_name FROM information_schema.tables WHERE table_schema = 'PUBLIC'"))
                .isEmpty();
        DatabaseServer.execute(h2, "SHUTDOWN");
    }

    static void registerRelay(DataSource database) {
        new JdbcOutboxStore(database, new Schema(database, Schema.Mode.VALIDATE, TableNames.DEFAULT), 1, true)
                .open(CHANNELS);
    }

    static List<String> events(DataSource database) {
        return strings(database, "SELECT aggregateid FROM outbox_event ORDER BY position");
    }

    /** Afterwards, {@link #statements} has those of the guard. The aggregate's id is the tenant's name. */
    private void fire(EntityManagerFactory unit, String tenant) {
        Scope scope = application.scopeOf(tenant);
        try (EntityManager em = unit.createEntityManager()) {
            em.getTransaction().begin();
            try {
                TransactionSql sql = TransactionSql.early(em);
                statements.clear();
                guard.check(sql, scope, CHANNELS);
                List<String> ofGuard = List.copyOf(statements);
                new EventWriter(sql, scope.store().schema())
                        .write(List.of(PendingEvent.of(
                                WriterContract.message(tenant).build(), "orders", 1, TraceContext.NONE)));
                em.getTransaction().commit();
                statements.retainAll(ofGuard);
            } finally {
                if (em.getTransaction().isActive()) {
                    em.getTransaction().rollback();
                }
            }
        }
    }

    private EntityManagerFactory unit(Provider provider, DataSource source) {
        EntityManagerFactory unit = provider.start(recording(DataSource.class, source), Map.of());
        units.add(unit);
        return unit;
    }

    private <T> T recording(Class<T> type, Object target) {
        return type.cast(Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    if (method.getName().matches("prepareStatement|createStatement|getSchema")) {
                        statements.add(arguments == null ? method.getName() : String.valueOf(arguments[0]));
                    }
                    try {
                        Object result = method.invoke(target, arguments);
                        return result instanceof Connection ? recording(Connection.class, result) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}
