package org.eeoutbox.testing.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.testing.internal.RoutedShop.as;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Inbox;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxCaptureException;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxOrderException;
import org.eeoutbox.OutboxSchedule;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.relay.CommittedEvents;
import org.eeoutbox.internal.tenant.Stores;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.testing.internal.RoutedShop.Consumers;
import org.eeoutbox.testing.internal.RoutedShop.ShopTenants;
import org.eeoutbox.testing.internal.RoutedShop.Work;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Capture and inbox with Hibernate's multi-tenancy. Acme has a database of its own; globex and initech share the unit's. */
@Tag("smoke")
class RoutedShopIT {

    private static final String INVOICES =
            "CREATE TABLE invoice (id bigint GENERATED ALWAYS AS IDENTITY, name varchar(200))";
    private static final String OWN_ID = "0190a0b0-0000-7000-8000-000000000001";

    private final Container container = new Container();
    private Database acme;

    @BeforeEach
    void create() throws SQLException {
        acme = Database.inMemory();
        acme.execute(INVOICES);
        RoutedShop.ROUTES.put("acme", acme.source());
        RoutedShop.LISTED.put("acme", acme.source());
    }

    @AfterEach
    void close() throws SQLException {
        container.close();
        acme.close();
        RoutedShop.ROUTES.clear();
        RoutedShop.LISTED.clear();
    }

    @Test
    void eachTenantsEventsGoToItsStore() throws Exception {
        deploy(Map.of());

        append("acme", order());
        append("globex", order().extension("outboxtenant", "acme"));
        as(
                "globex",
                () -> bean(Work.class).inTransaction(() -> {
                    bean(Outbox.class)
                            .append(order().header("outboxtenant", "acme").build());
                    as("initech", () -> bean(Outbox.class).append(order().build()));
                }));

        assertThat(events(acme.source())).containsExactly("acme/42 1");
        assertThat(events(shared())).containsExactly("globex/42 1", "globex/42 2", "initech/42 1");
        assertThat(strings(shared(), "SELECT headers FROM outbox_event"))
                .noneMatch(headers -> headers.contains("acme"))
                .as("header providers see the plain id")
                .noneMatch(headers -> headers.contains("/42"));
        assertThat(bean(Commits.class).stores()).containsExactly("acme", "default", "default");
    }

    @Test
    void eventsThatWouldBeLostAreRefused() throws Exception {
        deploy(Map.of("hibernate.tenant_identifier_resolver", RoutedShop.NullResolver.class.getName()));
        Work work = bean(Work.class);

        assertThatThrownBy(() -> append(null, order())).hasMessageContaining("was fired without a tenant");
        assertThatThrownBy(() -> as(
                        "globex",
                        () -> work.inTransaction(() -> {
                            bean(Outbox.class).append(order().build());
                            as("acme", () -> bean(Outbox.class).append(order().build()));
                        })))
                .hasMessageContaining("Use a transaction for each store");
        assertThatThrownBy(() -> as(
                        "globex",
                        () -> work.inTransaction(() -> {
                            work.bill("opens the persistence context");
                            as("acme", () -> bean(Outbox.class).append(order().build()));
                        })))
                .hasMessageContaining("opened for 'globex' and not for 'acme'");
        RoutedShop.ROUTES.clear();
        assertThatThrownBy(() -> append("acme", order()))
                .hasStackTraceContaining("than the store 'acme' of the tenant 'acme'");
        RoutedShop.LISTED.clear();
        bean(Stores.class).refresh();
        assertThatThrownBy(() -> append("acme", order())).hasMessageContaining("no longer lists");

        assertThat(events(acme.source())).isEmpty();
        assertThat(events(shared())).isEmpty();
        assertThat(invoices(shared())).isEmpty();
    }

    @Test
    void aLoopOverTenantsInOneTransactionCommitsNothingEvenIfItCatches() throws Exception {
        deploy(Map.of());
        Work work = bean(Work.class);
        List<String> errors = new ArrayList<>();
        Runnable billAndFire = () -> {
            work.bill("purchase");
            try {
                bean(Outbox.class).append(order().build());
            } catch (OutboxCaptureException e) {
                errors.add(e.getMessage());
            }
        };

        work.inTransaction(() -> List.of("globex", "initech").forEach(tenant -> as(tenant, billAndFire)));

        assertThat(invoices(shared())).isEmpty();
        assertThat(events(shared())).isEmpty();
        assertThat(errors).singleElement().asString().contains("as the tenant 'initech'", "NOT_SUPPORTED");
    }

    @Test
    void withoutTheBeanAnIdempotentConsumerFailsTheDeployment() {
        Map<String, String> config =
                Map.of("hibernate.tenant_identifier_resolver", RoutedShop.DefaultingResolver.class.getName());

        assertThatThrownBy(() -> deploy(config, List.of(), List.of(ShopTenants.class)))
                .hasStackTraceContaining("has a tenant resolver")
                .hasStackTraceContaining("[billing, ids, messages]")
                .hasStackTraceContaining("org.eeoutbox.spi.Tenants");
    }

    @Test
    void withoutTheBeanADatabaseWithoutARelayIsRefused() throws Exception {
        new Schema(acme.source(), Schema.Mode.CREATE, TableNames.DEFAULT).dialect();
        deploy(Map.of(), List.of(), List.of(ShopTenants.class, Consumers.class));

        assertThatThrownBy(() -> append("acme", order())).hasStackTraceContaining("no relay has registered");
        append("globex", order());

        assertThat(events(acme.source())).isEmpty();
        assertThat(events(shared())).containsExactly("42 1");
    }

    @Test
    void cancellingReachesOnlyTheCurrentTenantsEvents() throws Exception {
        deploy(Map.of());
        OutboxMessage.Builder reminder =
                order().unordered().availableAfter(Duration.ofDays(1)).cancellable();
        List.of("acme", "globex", "initech").forEach(tenant -> append(tenant, reminder));
        Runnable cancel = () -> bean(OutboxSchedule.class).cancel(reminder.build());

        assertThatThrownBy(() -> bean(Work.class).inTransaction(cancel)).hasMessageContaining("without a tenant");
        assertThatThrownBy(() -> as(
                        "globex",
                        () -> bean(Work.class).inTransaction(() -> {
                            bean(Work.class).bill("opens the persistence context");
                            as("acme", cancel);
                        })))
                .hasMessageContaining("opened for 'globex' and not for 'acme'");
        RoutedShop.ROUTES.clear();
        assertThatThrownBy(() -> as("acme", () -> bean(Work.class).inTransaction(cancel)))
                .hasMessageContaining("another database");
        RoutedShop.ROUTES.put("acme", acme.source());
        as("acme", () -> bean(Work.class).inTransaction(cancel));
        as(
                "globex",
                () -> bean(Work.class).inTransaction(() -> {
                    bean(Outbox.class).append(reminder.build());
                    cancel.run();
                }));

        assertThat(strings(acme.source(), "SELECT aggregateid FROM outbox_waiting"))
                .isEmpty();
        assertThat(strings(shared(), "SELECT aggregateid FROM outbox_waiting")).containsExactly("initech/42");
    }

    @Test
    void foreignEventsWithEqualIdsAndSubjectsStayApart() throws Exception {
        deploy(Map.of());
        Consumers consumers = bean(Consumers.class);
        String uuid = UUID.randomUUID().toString();

        for (int delivery = 0; delivery < 2; delivery++) {
            for (String tenant : List.of("acme", "globex", "initech")) {
                consumers.onEvent(foreign(tenant, "1", 1));
                consumers.onEvent(foreign(tenant, uuid, 2));
            }
        }
        consumers.onEvent(foreign("globex", "3", 3));

        assertThatThrownBy(() -> consumers.onEvent(foreign("initech", "4", 4)))
                .isInstanceOf(OutboxOrderException.class);
        assertThat(invoices(acme.source())).containsExactly("acme:1", "acme:" + uuid);
        assertThat(invoices(shared()))
                .containsExactly("globex:1", "globex:" + uuid, "initech:1", "initech:" + uuid, "globex:3");
    }

    @Test
    void theProgrammaticInboxAndBatchesUseTheCurrentTenant() throws Exception {
        deploy(Map.of());
        ReceivedEvent event = new ReceivedEvent(
                OWN_ID, Optional.of(new ReceivedEvent.Position("erp", "", "42", 1, OptionalLong.of(0))));
        Runnable process = () -> bean(Inbox.class)
                .process(event, "billing", () -> bean(Work.class).bill("single"));

        for (String tenant : List.of("globex", "initech", "globex")) {
            as(tenant, process);
        }
        as(
                "globex",
                () -> bean(ConsumerSupport.class).share(batch -> {
                    batch.begin("billing", Duration.ofSeconds(9));
                    bean(Inbox.class)
                            .process(
                                    ReceivedEvent.of("/erp 7"),
                                    "billing",
                                    () -> bean(Work.class).bill("batch"));
                    return true;
                }));
        bean(Consumers.class).onEvent(foreign("globex", "7", 1));
        bean(Consumers.class).onEvent(foreign("initech", "7", 1));

        assertThatThrownBy(process::run).hasMessageContaining("without a tenant");
        assertThat(invoices(shared())).containsExactly("globex:single", "initech:single", "globex:batch", "initech:7");
    }

    @Test
    void whatWasProcessedBeforeTheBeanStaysADuplicate() throws Exception {
        deploy(Map.of());
        strings(
                shared(),
                "SELECT consumer FROM FINAL TABLE (INSERT INTO outbox_inbox (consumer, event_id) VALUES"
                        + " ('billing', '" + OWN_ID + "'), ('billing', '/erp 1'), ('ids', 'old'))");
        Consumers consumers = bean(Consumers.class);

        consumers.onEvent(own(OWN_ID, Map.of(), Map.of("customer", "globex")));
        consumers.onEvent(foreign("globex", "1", 1));
        as("globex", () -> consumers.onId("old"));
        as("globex", () -> consumers.onId("new"));

        assertThat(invoices(shared())).containsExactly("globex:new");
    }

    @Test
    void anOutboxsOwnEventKeepsOneKeyAndIsCountedAsItsProducerDid() throws Exception {
        deploy(Map.of());
        String older = OWN_ID.replace("001", "002");

        bean(Consumers.class)
                .onEvent(own(OWN_ID, Map.of("outboxtenant", "globex", "source", "/shop/globex"), Map.of()));
        bean(Consumers.class).onEvent(own(older, Map.of(), Map.of("customer", "globex")));

        assertThat(strings(shared(), "SELECT event_id FROM outbox_inbox")).containsExactlyInAnyOrder(OWN_ID, older);
        assertThat(strings(shared(), "SELECT aggregateid FROM outbox_inbox_sequence WHERE consumer = 'billing'"))
                .containsExactlyInAnyOrder("globex/42", "42");
    }

    @Test
    void aMethodNeverRunsAsAnotherTenantThanItsEvents() throws Exception {
        deploy(Map.of());
        Consumers consumers = bean(Consumers.class);
        Work work = bean(Work.class);
        List<String> answers = new ArrayList<>();

        as("globex", () -> {
            assertThatThrownBy(() -> consumers.onEvent(own(OWN_ID, Map.of(), Map.of())))
                    .hasMessageContaining("has no tenant");
            assertThatThrownBy(() -> consumers.onEvent(foreign("nobody", "1", 1)))
                    .hasMessageContaining("unknown tenant 'nobody'");
            assertThatThrownBy(() -> work.inTransaction(() -> consumers.onEvent(foreign("initech", "1", 1))))
                    .hasMessageContaining("NOT_SUPPORTED");
            work.inTransaction(() -> consumers.onEvent(foreign("globex", "2", 1)));
            work.inTransaction(() -> deliver(foreign("acme", "3", 1), answers));
            deliver(foreign("nobody", "4", 1), answers);
        });

        assertThat(answers).containsExactly("ack", "nack");
        assertThat(invoices(shared())).containsExactly("globex:2");
        assertThat(invoices(acme.source())).containsExactly("acme:message");
    }

    @Test
    void aMethodDoesNotRunIfTheBeanEntersAnotherTenant() throws Exception {
        deploy(Map.of());
        List<String> answers = new ArrayList<>();

        assertThatThrownBy(() -> bean(Consumers.class).onEvent(foreign(RoutedShop.MISTAKEN, "1", 1)))
                .hasMessageContaining("'hooli' has not made it the current tenant");
        deliver(foreign(RoutedShop.MISTAKEN, "2", 1), answers);

        assertThat(answers).containsExactly("nack");
        assertThat(invoices(shared())).isEmpty();
    }

    @Test
    void theBeanHasARequestContextOnAConnectorsThread() throws Exception {
        deploy(Map.of());
        Consumers consumers = bean(Consumers.class);

        CompletableFuture.runAsync(() -> consumers.onEvent(foreign("globex", "1", 1)), task -> new Thread(task).start())
                .join();

        assertThat(invoices(shared())).containsExactly("globex:1");
    }

    @Test
    void aStoreWithUnfitTablesIsAFailureOfTheStoreAndNotOfTheEvent() throws Exception {
        acme.execute("CREATE TABLE outbox_inbox (other int)");
        deploy(Map.of());

        assertThatThrownBy(() -> bean(Consumers.class).onEvent(foreign("acme", "1", 1)))
                .isInstanceOf(OutboxStoreException.class)
                .hasCauseInstanceOf(OutboxConfigurationException.class);
        assertThatThrownBy(() -> bean(Stores.class).of("acme").parking().contains(UUID.randomUUID()))
                .isInstanceOf(OutboxStoreException.class)
                .hasCauseInstanceOf(OutboxConfigurationException.class);
        assertThat(invoices(acme.source())).isEmpty();
    }

    @Test
    void availabilityIsThatOfTheTenantsStore() throws Exception {
        deploy(Map.of());
        append("acme", order());
        acme.close();

        as(
                "acme",
                () -> assertThat(bean(ConsumerSupport.class).isDatabaseAvailable())
                        .isFalse());
        as(
                "globex",
                () -> assertThat(bean(ConsumerSupport.class).isDatabaseAvailable())
                        .isTrue());
    }

    @Test
    void twoBeansFailTheDeployment() {
        assertThatThrownBy(() -> deploy(Map.of(), List.of(SecondTenants.class), List.of()))
                .hasStackTraceContaining("several beans of type org.eeoutbox.spi.Tenants");
    }

    @Test
    void cdcWithListedStoresFailsTheDeployment() {
        assertThatThrownBy(() -> deploy(Map.of("outbox.cdc.url", "jdbc:postgresql:shop")))
                .hasStackTraceContaining("reads the log of one database only");
    }

    @ApplicationScoped
    public static class SecondTenants extends ShopTenants {}

    @ApplicationScoped
    public static class Commits {
        private final List<String> stores = new ArrayList<>();

        void on(@Observes CommittedEvents events) {
            stores.add(events.store());
        }

        public List<String> stores() {
            return stores;
        }
    }

    private void deploy(Map<String, String> config) throws Exception {
        deploy(config, List.of(), List.of());
    }

    private void deploy(Map<String, String> config, List<Class<?>> added, List<Class<?>> removed) throws Exception {
        Map<String, String> all = new HashMap<>(RoutedShop.CONFIG);
        all.put("outbox.channels", "orders");
        all.put("mp.messaging.outgoing.orders.connector", "smallrye-kafka");
        all.putAll(config);
        container.start(
                Deployment.of(RoutedShopIT.class)
                        .change(List.of(RoutedShop.class, Commits.class), removed)
                        .change(added, List.of()),
                all);
        try (Connection connection = shared().getConnection()) {
            Sql.verbatim(connection).execute(INVOICES);
        }
    }

    private void deliver(EventMetadata event, List<String> answers) {
        Message<EventMetadata> message = Message.of(
                event,
                () -> CompletableFuture.runAsync(() -> answers.add("ack"), Runnable::run),
                reason -> CompletableFuture.runAsync(() -> answers.add("nack"), Runnable::run));
        bean(Consumers.class).onMessage(message).toCompletableFuture().join();
    }

    private static EventMetadata foreign(String tenant, String id, int sequence) {
        return EventMetadata.of(
                Map.of(
                        "id",
                        id,
                        "source",
                        "/erp",
                        "subject",
                        "42",
                        "sequence",
                        Integer.toString(sequence),
                        "previoussequence",
                        Integer.toString(sequence - 1)),
                Map.of("customer", tenant));
    }

    private static EventMetadata own(String id, Map<String, String> attributes, Map<String, String> headers) {
        Map<String, String> all = new HashMap<>(
                Map.of("id", id, "source", "/shop", "subject", "42", "aggregatetype", "order", "sequence", "1"));
        all.putAll(attributes);
        return EventMetadata.of(all, headers);
    }

    private static OutboxMessage.Builder order() {
        return OutboxMessage.about("order", "42").type("order.placed").channel("orders");
    }

    private void append(String tenant, OutboxMessage.Builder message) {
        as(tenant, () -> bean(Work.class).inTransaction(() -> bean(Outbox.class).append(message.build())));
    }

    private <T> T bean(Class<T> type) {
        return container.beans().select(type).get();
    }

    private DataSource shared() {
        return container.dataSource();
    }

    private static List<String> events(DataSource database) {
        return strings(database, "SELECT aggregateid || ' ' || sequence FROM outbox_event ORDER BY position");
    }

    private static List<String> invoices(DataSource database) {
        return strings(database, "SELECT name FROM invoice ORDER BY id");
    }

    private static List<String> strings(DataSource database, String query) {
        try (Connection connection = database.getConnection()) {
            return Sql.verbatim(connection).strings(query);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
