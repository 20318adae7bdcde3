package org.eeoutbox.jpa.provider;

import jakarta.persistence.EntityManager;
import java.util.List;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.EventRow;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.store.Schema;

/** How the provider of one persistence unit maps the outbox entity. Thread-safe. */
public interface EntityMapping {

    /** Whether persisting the entity in this transaction writes the same row, to the same table, as a statement. */
    boolean canPersist(CallerSql transaction);

    /**
     * Whether the entities of one aggregate should be persisted with the sequence {@link
     * org.eeoutbox.jpa.dialect.CaptureDialect#DRAW}, so that their own INSERTs draw it.
     */
    default boolean drawsSequences() {
        return false;
    }

    /** Flushes each row, because positions follow the order of the INSERTs and a provider may reorder those of one flush. */
    default void persist(EntityManager em, List<EventRow> rows) {
        for (EventRow row : rows) {
            em.persist(row);
            em.flush();
        }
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
                return mapping.mismatch(session)
                        .map(EntityMapping::unusable)
                        .or(() -> HibernateInsert.install(session, schema))
                        .orElse(mapping);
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
