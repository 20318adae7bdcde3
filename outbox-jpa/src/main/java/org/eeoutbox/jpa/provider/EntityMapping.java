package org.eeoutbox.jpa.provider;

import jakarta.persistence.EntityManager;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.store.Schema;

/** How the provider of one persistence unit maps the outbox entity. Thread-safe. */
public interface EntityMapping {

    /** Whether persisting the entity in this transaction writes the same row, to the same table, as a statement. */
    boolean canPersist(CallerSql transaction);

    /** Whether the entity's own INSERT draws its sequence if that is {@link org.eeoutbox.jpa.dialect.CaptureDialect#DRAW}. */
    default boolean drawsSequence() {
        return false;
    }

    /** Checks the unit's mapping and adapts it to the database. Call it once per unit. */
    static EntityMapping of(EntityManager em, Schema schema) {
        Object session = em.getDelegate();
        String provider = session.getClass().getName();
        try {
            if (provider.startsWith("org.eclipse.persistence.")) {
                return EclipseLinkMapping.adapt(session, schema);
            }
            if (provider.startsWith("org.hibernate.")) {
                HibernateMapping mapping = new HibernateMapping(schema);
                return mapping.mismatch(session).map(EntityMapping::unusable).orElse(mapping);
            }
            return unusable("the provider of " + provider + " is neither Hibernate nor EclipseLink");
        } catch (ReflectiveOperationException | LinkageError e) {
            return unusable("this version of the provider is not supported (" + e + ")");
        }
    }

    private static EntityMapping unusable(String reason) {
        Log.named("org.eeoutbox.capture")
                .log(
                        System.Logger.Level.INFO,
                        "OUTBOX-140 Events are written with SQL statements, and JPQL queries of OutboxEventRow may"
                                + " not work, because " + reason + ".");
        return transaction -> false;
    }
}
