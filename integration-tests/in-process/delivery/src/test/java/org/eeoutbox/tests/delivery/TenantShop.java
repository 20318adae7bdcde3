package org.eeoutbox.tests.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.persistence.exceptions.DatabaseException;
import org.eclipse.persistence.sessions.JNDIConnector;
import org.eclipse.persistence.sessions.Session;
import org.eclipse.persistence.sessions.SessionCustomizer;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.spi.Tenants;
import org.eeoutbox.spi.Upcaster;

/** An application that keeps its tenant in a request-scoped bean. Each effect is a row {@code <tenant>:<event>}. */
public final class TenantShop {

    static final String EFFECTS =
            "CREATE TABLE effect (id bigint GENERATED ALWAYS AS IDENTITY, name varchar(200), tx varchar(36))";
    static final String ROUTING = "eclipselink.session.customizer=org.eeoutbox.tests.delivery.TenantShop$Routing";

    static final Set<String> KNOWN = ConcurrentHashMap.newKeySet();

    /** Tenants by the header "customer". */
    static final Map<String, String> CUSTOMERS = new ConcurrentHashMap<>();

    static final Map<String, DataSource> STORES = new ConcurrentHashMap<>();

    /** The stores of tenants that are not where their names say. */
    static final Map<String, String> MOVED = new ConcurrentHashMap<>();

    /** The tenants that are retired. */
    static final Set<String> LEFT = ConcurrentHashMap.newKeySet();

    /** The tenants for which {@code storeOf} throws. */
    static final Set<String> UNREADABLE = ConcurrentHashMap.newKeySet();

    /** The effects that fail. */
    static final Set<String> POISON = ConcurrentHashMap.newKeySet();

    /** The effects that have been tried. */
    static final Set<String> TRIED = ConcurrentHashMap.newKeySet();

    /** The names about which the bean was asked; "none" for an event without one. */
    static final List<String> ASKED = new CopyOnWriteArrayList<>();

    /** What {@code runAs} does with its call. */
    static volatile Consumer<Runnable> runner = Runnable::run;

    private TenantShop() {}

    static void reset() {
        List.of(KNOWN, LEFT, UNREADABLE, POISON, TRIED, ASKED).forEach(Collection::clear);
        CUSTOMERS.clear();
        STORES.clear();
        MOVED.clear();
        KNOWN.addAll(List.of("acme", "globex"));
        CUSTOMERS.putAll(Map.of("A", "acme", "G", "globex"));
        runner = Runnable::run;
        Effects.update(EFFECTS);
    }

    /** An ordered event of a tenant-aware outbox, named after its aggregate and sequence. */
    static Envelope paid(String tenant, String aggregate, long sequence) {
        return event(tenant, "paid", aggregate, sequence);
    }

    static Envelope event(String tenant, String type, String aggregate, long sequence) {
        OutboxMessage message = OutboxMessage.about("order", aggregate)
                .channel("payments")
                .type(type)
                .json(json(aggregate + sequence))
                .build();
        return Envelope.of(
                new OutboxEvent(
                        UUID.randomUUID(),
                        QualifiedId.qualify(Optional.of(tenant), message),
                        OptionalLong.of(sequence),
                        OptionalLong.of(sequence - 1),
                        Instant.EPOCH,
                        0,
                        sequence),
                "/shop");
    }

    /** Another producer's event about the aggregate 42, whose tenant has to be derived. */
    static Envelope ofCustomer(String customer, String name) {
        return foreign(Map.of(), Map.of("customer", customer), name);
    }

    static Envelope foreign(Map<String, String> attributes, Map<String, String> headers, String name) {
        Map<String, String> all = new HashMap<>(
                Map.of("id", UUID.randomUUID().toString(), "source", "/other", "type", "paid", "subject", "42"));
        all.putAll(attributes);
        return new Envelope(EventMetadata.of(all, headers), json(name).getBytes(UTF_8));
    }

    private static String storeName(String tenant) {
        return MOVED.getOrDefault(tenant, tenant.replaceFirst("-.*", ""));
    }

    private static String json(String name) {
        return "{\"name\":\"" + name + "\"}";
    }

    @ConsumedEvent(type = "paid")
    public record Paid(String name) {}

    @ConsumedEvent(type = "refunded", version = 2)
    public record Refunded(String name) {}

    @Outboxed(aggregate = "order", type = "placed", channel = "orders")
    public record Placed(@AggregateId String id, String name) {}

    @RequestScoped
    public static class Login {
        private String tenant;

        String tenant() {
            return tenant;
        }

        void set(String name) {
            tenant = name;
        }
    }

    @ApplicationScoped
    public static class ShopTenants implements Tenants {
        @Inject
        Login login;

        @Override
        public Optional<String> current() {
            return Optional.ofNullable(login.tenant());
        }

        @Override
        public boolean exists(String tenant) {
            ASKED.add(tenant);
            return KNOWN.contains(tenant);
        }

        @Override
        public boolean isRetired(String tenant) {
            return LEFT.contains(tenant);
        }

        @Override
        public void runAs(String tenant, Runnable call) {
            String before = login.tenant();
            login.set(tenant);
            try {
                runner.accept(call);
            } finally {
                login.set(before);
            }
        }

        @Override
        public Optional<String> derive(EventMetadata event) {
            Optional<String> tenant = event.header("customer").map(CUSTOMERS::get);
            if (tenant.isEmpty()) {
                ASKED.add("none");
            }
            return tenant;
        }

        @Override
        public Map<String, DataSource> stores() {
            return Map.copyOf(STORES);
        }

        /** A tenant "acme-1" is in the store "acme". */
        @Override
        public Optional<String> storeOf(String tenant) {
            if (UNREADABLE.contains(tenant)) {
                throw new IllegalStateException("The catalogue is down.");
            }
            return tenant.contains("-") ? Optional.of(storeName(tenant)) : Optional.empty();
        }
    }

    /** Takes EclipseLink's connections from the current tenant's database, if that has one. */
    public static class Routing implements SessionCustomizer {
        @Override
        public void customize(Session session) {
            JNDIConnector unit = (JNDIConnector) session.getLogin().getConnector();
            session.getLogin().setConnector(new Router(unit.getDataSource()));
        }
    }

    private static final class Router extends JNDIConnector {
        private static final long serialVersionUID = 1L;

        Router(DataSource shared) {
            super(shared);
        }

        @Override
        public Connection connect(Properties properties, Session session) {
            try {
                DataSource own = STORES.isEmpty() ? null : own();
                return own == null ? super.connect(properties, session) : own.getConnection();
            } catch (SQLException e) {
                throw DatabaseException.sqlException(e, true);
            }
        }

        private static DataSource own() {
            try {
                return CDI.current()
                        .select(Tenants.class)
                        .get()
                        .current()
                        .map(tenant -> STORES.get(storeName(tenant)))
                        .orElse(null);
            } catch (ContextNotActiveException e) {
                return null;
            }
        }
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Guarded {}

    /** Comes before the transaction and the inbox. */
    @Guarded
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE)
    public static class Guard {
        @Inject
        Login login;

        @AroundInvoke
        Object requireTenant(InvocationContext call) throws Exception {
            if (login.tenant() == null) {
                throw new IllegalStateException("An interceptor has run without a tenant.");
            }
            try {
                return call.proceed();
            } finally {
                if (call.getParameters()[0].equals(new Paid("logout1"))) {
                    login.set(null);
                }
            }
        }
    }

    @ApplicationScoped
    public static class SignedRefunds implements Upcaster {
        @Inject
        Login login;

        @Override
        public String type() {
            return "refunded";
        }

        @Override
        public int fromVersion() {
            return 1;
        }

        @Override
        public JsonObject upcast(JsonObject payload) {
            return Json.createObjectBuilder()
                    .add("name", "upcast for " + login.tenant())
                    .build();
        }
    }

    @RequestScoped
    public static class Visit {
        private int calls;

        int count() {
            return ++calls;
        }
    }

    @ApplicationScoped
    public static class Books {
        @PersistenceContext
        EntityManager em;

        @Inject
        Login login;

        @Inject
        Visit visit;

        @Inject
        Event<Placed> placed;

        @Transactional
        public void place(String id, String name) {
            placed.fire(new Placed(id, name));
        }

        void book(String name, EventMetadata event) throws NamingException {
            String effect = login.tenant() + ":" + name;
            TRIED.add(effect);
            if (POISON.contains(effect) || visit.count() > 1 || !event.tenant().equals(Optional.of(login.tenant()))) {
                throw new IllegalStateException("Cannot book " + effect);
            }
            if (Ledger.registry().getResource(Books.class) == null) {
                Ledger.registry().putResource(Books.class, UUID.randomUUID().toString());
            }
            em.createNativeQuery("INSERT INTO effect (name, tx) VALUES (?, ?)")
                    .setParameter(1, effect)
                    .setParameter(2, Ledger.registry().getResource(Books.class))
                    .executeUpdate();
            requireAtCommit(login.tenant());
        }

        private void requireAtCommit(String tenant) throws NamingException {
            TransactionSynchronizationRegistry registry = Ledger.registry();
            registry.registerInterposedSynchronization(new Synchronization() {
                @Override
                public void beforeCompletion() {
                    if (!tenant.equals(login.tenant())) {
                        registry.setRollbackOnly();
                    }
                }

                @Override
                public void afterCompletion(int status) {}
            });
        }
    }

    @ApplicationScoped
    @Guarded
    public static class Consumers {
        @Inject
        Books books;

        @Incoming("payments")
        @Idempotent("billing")
        public void paid(Paid event, EventMetadata metadata) throws NamingException {
            books.book(event.name(), metadata);
        }

        @Incoming("payments")
        @Idempotent("billing")
        public void refunded(Refunded event, EventMetadata metadata) throws NamingException {
            books.book(event.name(), metadata);
        }

        @Incoming("parking")
        @Idempotent("parking")
        public void parks(Paid event, EventMetadata metadata) throws NamingException {
            books.book(event.name(), metadata);
        }

        @Incoming("skipping")
        @Idempotent("skipping")
        public void skips(Paid event, EventMetadata metadata) throws NamingException {
            books.book(event.name(), metadata);
        }

        @Incoming("batched")
        @Idempotent("batched")
        public void batched(Paid event, EventMetadata metadata) throws NamingException {
            books.book(event.name(), metadata);
        }

        @Incoming("orders")
        @Idempotent("orders")
        public void placed(Placed event, EventMetadata metadata) throws NamingException {
            books.book(event.name(), metadata);
        }
    }
}
