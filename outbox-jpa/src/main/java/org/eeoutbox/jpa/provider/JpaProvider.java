package org.eeoutbox.jpa.provider;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceException;
import jakarta.persistence.Query;
import java.lang.reflect.InvocationTargetException;
import java.util.Optional;
import org.eeoutbox.jpa.store.Schema;

/** The JPA provider behind an EntityManager. Only this class decides between Hibernate and EclipseLink. Confined to one thread. */
public final class JpaProvider {

    private enum Product {
        HIBERNATE,
        ECLIPSELINK,
        OTHER
    }

    private final EntityManager em;
    private final Object session;
    private final Product product;

    private JpaProvider(EntityManager em) {
        this.em = em;
        this.session = em.getDelegate();
        String type = session.getClass().getName();
        if (type.startsWith("org.hibernate.")) {
            product = Product.HIBERNATE;
        } else if (type.startsWith("org.eclipse.persistence.")) {
            product = Product.ECLIPSELINK;
        } else {
            product = Product.OTHER;
        }
    }

    /** Recognises the provider by its session, which this call may open. */
    public static JpaProvider of(EntityManager em) {
        return new JpaProvider(em);
    }

    /** Checks the unit's mapping of the outbox entity, and adapts it to the database. Call it once per unit. */
    public EntityMapping adaptMapping(Schema schema) {
        try {
            return switch (product) {
                case HIBERNATE -> HibernateMapping.adapt(session, schema);
                case ECLIPSELINK -> EclipseLinkMapping.adapt(session, schema);
                case OTHER -> EntityMapping.unusable("the " + unknown());
            };
        } catch (ReflectiveOperationException | LinkageError e) {
            return EntityMapping.unusable("this version of the provider is not supported (" + e + ")");
        }
    }

    /** Prepares the persistence context of the current transaction, before a batch's first call. */
    public BatchContext beginBatch() {
        try {
            return switch (product) {
                case HIBERNATE -> HibernateBatch.begin(em);
                case ECLIPSELINK -> EclipseLinkBatch.begin(session);
                case OTHER -> () -> Optional.of("the JPA " + unknown());
            };
        } catch (ReflectiveOperationException | LinkageError e) {
            return () -> BatchContext.unsupported(e);
        }
    }

    /** Takes the row locks that the provider would take after its last flush. An unknown version of Hibernate takes them later. */
    public void takePendingLocks() {
        try {
            if (product == Product.HIBERNATE) {
                HibernateIncrements.runNow(session);
            }
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : new PersistenceException(e.getCause());
        } catch (ReflectiveOperationException | LinkageError e) {
            System.getLogger(JpaProvider.class.getName())
                    .log(System.Logger.Level.DEBUG, "Hibernate's queue is unknown.", e);
        }
    }

    /** Call it when a commit is marked for rollback. The provider's last statements would fail then, and hide the cause. */
    public void dropPendingLocks() {
        try {
            if (product == Product.HIBERNATE) {
                HibernateIncrements.queue(session).clear();
            }
        } catch (ReflectiveOperationException | LinkageError unknownVersion) {
            // takePendingLocks has logged that.
        }
    }

    /** The tenant of the persistence context; empty if the unit is not multi-tenant, or no tenant has been chosen yet. */
    public Optional<SessionTenant> tenant() throws ReflectiveOperationException {
        return switch (product) {
            case HIBERNATE -> HibernateTenant.of(session);
            case ECLIPSELINK -> EclipseLinkTenant.of(session);
            case OTHER -> Optional.empty();
        };
    }

    /** Whether the unit has a tenant resolver, which only Hibernate knows. */
    public boolean hasTenantResolver() throws ReflectiveOperationException {
        return product == Product.HIBERNATE && tenant().isPresent();
    }

    boolean isEclipseLink() {
        return product == Product.ECLIPSELINK;
    }

    /** Prepares a native query on the outbox's tables. Each provider gets only its own hint, since Hibernate logs unknown ones. */
    void addHint(Query query) {
        if (isEclipseLink()) {
            // A unit with a @Multitenant entity rejects native queries that lack this.
            query.setHint("eclipselink.jdbc.allow-native-sql-query", true);
        } else {
            // Hibernate drops its whole second-level cache after a native statement whose tables it does not know.
            query.setHint("org.hibernate.query.native.spaces", "outbox_event,outbox_aggregate,outbox_inbox");
        }
    }

    private String unknown() {
        return "provider of " + session.getClass().getName() + " is neither Hibernate nor EclipseLink";
    }
}
