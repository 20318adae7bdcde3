package org.eeoutbox.jpa.wiring.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.jpa.DatabaseServer.execute;
import static org.eeoutbox.jpa.DatabaseServer.strings;
import static org.eeoutbox.jpa.wiring.stores.TestStores.CHANNELS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.jpa.store.Schema;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class JdbcStoresTest {

    private static final Logger LOG = Logger.getLogger("org.eeoutbox.store");

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final List<DataSource> databases = new ArrayList<>();
    private final JdbcDataSource unit = database();
    private final TestStores bean = TestStores.withBean(unit, Schema.Mode.CREATE);
    private final JdbcStores stores = bean.stores;

    @BeforeEach
    void listen() {
        LOG.setFilter(entry -> !log.add(entry.getMessage()));
    }

    @AfterEach
    void close() {
        LOG.setFilter(null);
        databases.forEach(database -> execute(database, "SHUTDOWN"));
    }

    @Test
    void aTenantHasTheStoreOfItsNameOrTheOneThatTheBeanNames() {
        bean.listed.put("acme", database());
        bean.named.putAll(Map.of("initech", "acme", "hooli", "default", "lost", "eu"));

        assertThat(List.of("acme", "initech", "hooli", "globex"))
                .extracting(tenant -> stores.of(tenant).name())
                .containsExactly("acme", "acme", "default", "default");
        assertThatThrownBy(() -> stores.of("lost"))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining("'eu', which Tenants.stores() does not list");
    }

    @Test
    void aNewTenantsStoreIsFoundBeforeTheNextRefresh() {
        stores.start();
        bean.listed.put("acme", database());

        assertThat(stores.of("acme").name()).isEqualTo("acme");
    }

    @Test
    void aTenantWhoseStoreWasRemovedDoesNotFallBack() {
        DataSource acme = database();
        bean.listed.put("acme", acme);
        stores.start();
        bean.listed.clear();
        // No relay refreshes the list on this node.
        bean.clock.addAndGet(Duration.ofMinutes(1).toNanos());

        assertThatThrownBy(() -> stores.of("acme")).hasMessageContaining("no longer lists");
        bean.listed.put("acme", acme);
        assertThat(stores.of("acme").name()).isEqualTo("acme");
    }

    @Test
    void aFailingBeanKeepsTheListAndNeverMeansTheDefaultStore() {
        bean.listing = () -> null;
        stores.start();
        assertThatThrownBy(() -> stores.of("acme")).hasMessageContaining("OUTBOX-160");

        DataSource acme = database();
        bean.listing = () -> Map.of("acme", acme);
        List<Store> listed = stores.refresh();
        bean.listing = () -> {
            throw new IllegalStateException("The catalog is down.");
        };

        assertThat(stores.refresh()).hasSize(1).isEqualTo(listed);
        assertThat(log).singleElement().asString().startsWith("OUTBOX-160");
    }

    @Test
    void aBeanThatHangsBlocksOnlyItsCaller() {
        bean.listed.put("acme", database());
        stores.start();
        CompletableFuture<Void> entered = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        bean.listing = () -> entered.complete(null) && released.join() == null ? Map.of() : bean.listed;
        CompletableFuture<?> hanging = CompletableFuture.runAsync(stores::refresh, task -> new Thread(task).start());
        entered.join();

        assertThat(stores.of("acme").name()).isEqualTo("acme");
        assertThat(stores.of("globex").name()).isEqualTo("default");
        released.complete(null);
        hanging.join();
        assertThat(stores.listed()).as("the late answer is outdated").hasSize(1);
    }

    @Test
    void badEntriesAreLoggedOnceAndCostNoOtherStore() {
        DataSource acme = database();
        bean.listed.putAll(Map.of("acme", acme, "default", acme, "two\nlines", acme));
        bean.listed.put(null, acme);
        bean.listed.put("globex", null);

        stores.start();

        assertThat(stores.refresh()).extracting(Store::name).containsExactly("acme", "globex");
        assertThat(log).hasSize(4).allMatch(line -> line.startsWith("OUTBOX-161"));
        assertThatThrownBy(() -> bean.scopeOf("globex")).hasStackTraceContaining("has no data source for this store");
    }

    @Test
    void aNewWrapperKeepsTheStoreAndIsUsed() {
        JdbcDataSource first = database();
        bean.listed.put("acme", first);
        Store store = stores.refresh().get(0);
        store.check();
        JdbcDataSource second = at(first.getURL());
        bean.listed.put("acme", second);
        stores.refresh();
        first.setURL("jdbc:h2:mem:closed;IFEXISTS=TRUE");

        store.outbox().open(CHANNELS);

        first.setURL(second.getURL());
        assertThat(strings(second, "SELECT channel FROM outbox_channel")).containsExactly("orders");
        assertThat(stores.refresh()).containsExactly(store);
    }

    @Test
    void aDataSourceOfAnotherDatabaseIsAnotherStore() {
        bean.listed.put("acme", database());
        Store before = stores.refresh().get(0);
        before.check();
        bean.listed.put("acme", database());
        stores.refresh();

        before.isAvailable();

        assertThat(stores.refresh()).singleElement().isNotSameAs(before);
    }

    @Test
    void aStoreInTheDefaultDatabaseDoesNotCountItsEventsAgain() {
        DataSource globex = database();
        bean.listed.putAll(Map.of("acme", at(unit.getURL()), "globex", globex));
        stores.defaultStore().check();
        stores.refresh().forEach(Store::check);
        stores.defaultStore().outbox().open(CHANNELS);
        stores.listed().forEach(store -> store.outbox().open(CHANNELS));
        addEvent(unit);
        addEvent(globex);

        assertThat(List.of("default", "acme", "globex"))
                .extracting(tenant ->
                        stores.of(tenant).backlog().read(CHANNELS).get("orders").pending())
                .containsExactly(1L, 0L, 1L);
        assertThat(stores.of("acme").outbox().pending(CHANNELS)).hasSize(1);
    }

    @Test
    void storesThatAreDownOrEmptyAffectNeitherTheStartNorAnother() {
        DataSource acme = database();
        bean.listed.put("acme", acme);
        stores.of("acme").check();
        TestStores validating = TestStores.withBean(at("jdbc:h2:mem:down;IFEXISTS=TRUE"), Schema.Mode.VALIDATE);
        validating.listed.putAll(
                Map.of("acme", acme, "down", at("jdbc:h2:mem:down;IFEXISTS=TRUE"), "empty", database()));

        validating.stores.start();

        assertThatThrownBy(() -> validating.scopeOf("down")).isInstanceOf(OutboxStoreException.class);
        assertThatThrownBy(() -> validating.scopeOf("empty")).isInstanceOf(OutboxConfigurationException.class);
        assertThat(validating.scopeOf("acme").store().isAvailable()).isTrue();
    }

    @Test
    void retentionCleansTheInboxOfItsOwnStore() {
        DataSource acme = database();
        bean.listed.put("acme", acme);
        stores.defaultStore().check();
        stores.of("acme").check();
        for (DataSource database : List.of(unit, acme)) {
            execute(
                    database,
                    "INSERT INTO outbox_inbox VALUES ('billing', 'old', CURRENT_TIMESTAMP - INTERVAL '9' DAY)",
                    "INSERT INTO outbox_inbox VALUES ('billing', 'new', CURRENT_TIMESTAMP)");
        }

        stores.of("acme").housekeeping().run();

        assertThat(strings(acme, "SELECT event_id FROM outbox_inbox")).containsExactly("new");
        assertThat(strings(unit, "SELECT event_id FROM outbox_inbox")).hasSize(2);
    }

    @Test
    void cdcRefusesListedStoresAtDeploymentAndLater() {
        TestStores early = TestStores.withCdc(unit);
        early.listed.put("acme", database());
        assertThatThrownBy(early.stores::start)
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContainingAll("outbox.cdc.url", "Remove that setting");

        TestStores late = TestStores.withCdc(unit);
        late.stores.start();
        log.clear();
        late.listed.putAll(early.listed);

        assertThat(late.stores.refresh()).isEmpty();
        assertThat(log).singleElement().asString().startsWith("OUTBOX-162");
        assertThatThrownBy(() -> late.stores.of("acme")).hasMessageContaining("outbox.cdc.url");
    }

    @Test
    void aMissingOrInvalidTenantHasNoStore() {
        assertThatThrownBy(() -> bean.scopeOf(null))
                .isInstanceOf(OutboxMessageException.class)
                .hasMessageContainingAll("without a tenant", "Tenants.runAs()");
        assertThatThrownBy(() -> bean.scopeOf(" ")).hasMessageContaining("it is blank");
    }

    private static void addEvent(DataSource database) {
        execute(
                database,
                "INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                        + " content_type, occurred_at) VALUES ('orders', 0, RANDOM_UUID(), 'order', '1', 'placed', 1,"
                        + " 'text/plain', CURRENT_TIMESTAMP)");
    }

    private JdbcDataSource database() {
        JdbcDataSource database = at("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        databases.add(database);
        return database;
    }

    private static JdbcDataSource at(String url) {
        JdbcDataSource source = new JdbcDataSource();
        source.setURL(url);
        return source;
    }
}
