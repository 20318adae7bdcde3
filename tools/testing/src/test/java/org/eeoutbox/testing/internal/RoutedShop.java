package org.eeoutbox.testing.internal;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.EventId;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.spi.HeaderProvider;
import org.eeoutbox.spi.Tenants;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.hibernate.engine.jdbc.connections.spi.AbstractDataSourceBasedMultiTenantConnectionProviderImpl;

/** An application in which Hibernate routes some tenants to databases of their own. */
public final class RoutedShop {

    /** A tenant for which the bean enters globex instead. */
    static final String MISTAKEN = "hooli";

    static final ThreadLocal<String> TENANT = new ThreadLocal<>();
    static final Map<String, DataSource> ROUTES = new ConcurrentHashMap<>();
    static final Map<String, DataSource> LISTED = new ConcurrentHashMap<>();
    static final Map<String, String> CONFIG = Map.of(
            "jakarta.persistence.provider",
            "org.hibernate.jpa.HibernatePersistenceProvider",
            "hibernate.tenant_identifier_resolver",
            Resolver.class.getName(),
            "hibernate.multi_tenant_connection_provider",
            Router.class.getName(),
            "outbox.inbox.billing.order",
            "reject");

    private RoutedShop() {}

    static void as(String tenant, Runnable call) {
        String before = TENANT.get();
        TENANT.set(tenant);
        try {
            call.run();
        } finally {
            TENANT.set(before);
        }
    }

    /** Has no default, so that the outbox cannot use the EntityManager at the start. */
    public static class Resolver implements CurrentTenantIdentifierResolver<String> {
        @Override
        public String resolveCurrentTenantIdentifier() {
            return Optional.ofNullable(TENANT.get()).orElseThrow(() -> new IllegalArgumentException("No tenant"));
        }

        @Override
        public boolean validateExistingCurrentSessions() {
            return false;
        }
    }

    public static class NullResolver extends Resolver {
        @Override
        public String resolveCurrentTenantIdentifier() {
            return TENANT.get();
        }
    }

    public static class DefaultingResolver extends Resolver {
        @Override
        public String resolveCurrentTenantIdentifier() {
            return Optional.ofNullable(TENANT.get()).orElse("default");
        }
    }

    public static class Router extends AbstractDataSourceBasedMultiTenantConnectionProviderImpl<String> {
        private static final long serialVersionUID = 1L;

        @Override
        protected DataSource selectAnyDataSource() {
            try {
                return InitialContext.doLookup("java:app/jdbc/shop");
            } catch (NamingException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        protected DataSource selectDataSource(String tenant) {
            return ROUTES.getOrDefault(tenant, selectAnyDataSource());
        }
    }

    @ApplicationScoped
    public static class ShopTenants implements Tenants {
        @Inject
        Catalog catalog;

        @Override
        public Optional<String> current() {
            return Optional.ofNullable(TENANT.get());
        }

        @Override
        public boolean exists(String tenant) {
            return catalog.has(tenant);
        }

        @Override
        public void runAs(String tenant, Runnable call) {
            as(tenant.equals(MISTAKEN) ? "globex" : tenant, call);
        }

        @Override
        public Optional<String> derive(EventMetadata event) {
            return event.header("customer");
        }

        @Override
        public Map<String, DataSource> stores() {
            return LISTED;
        }
    }

    @RequestScoped
    public static class Catalog {
        public boolean has(String tenant) {
            return !tenant.equals("nobody");
        }
    }

    @ApplicationScoped
    public static class SeenId implements HeaderProvider {
        @Override
        public Map<String, String> headers(OutboxMessage message) {
            return Map.of("seen", message.aggregateId());
        }
    }

    @ApplicationScoped
    public static class Work {
        @PersistenceContext
        EntityManager em;

        @Transactional
        public void inTransaction(Runnable work) {
            work.run();
        }

        /** Records the tenant of the persistence context, which is not always the thread's. */
        public void bill(String what) {
            em.createNativeQuery("INSERT INTO invoice (name) VALUES (?)")
                    .setParameter(1, em.unwrap(org.hibernate.Session.class).getTenantIdentifier() + ":" + what)
                    .executeUpdate();
        }
    }

    @ApplicationScoped
    public static class Consumers {
        @Inject
        Work work;

        @Transactional
        @Idempotent("billing")
        public void onEvent(EventMetadata event) {
            work.bill(event.attribute("id").orElseThrow());
        }

        @Idempotent("messages")
        public CompletionStage<Void> onMessage(Message<EventMetadata> message) {
            work.bill("message");
            return CompletableFuture.completedFuture(null);
        }

        @Idempotent("ids")
        public void onId(@EventId String id) {
            work.bill(id);
        }
    }
}
