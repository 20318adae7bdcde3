package org.eeoutbox.jpa.provider;

import jakarta.persistence.EntityManager;
import java.util.List;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.EventRow;
import org.eeoutbox.jpa.jdbc.CallerSql;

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

    /** Logs why the entity cannot be used, and returns a mapping that never persists it. */
    static EntityMapping unusable(String reason) {
        Log.named("org.eeoutbox.capture")
                .log(
                        System.Logger.Level.INFO,
                        "OUTBOX-140 Events are written with SQL statements, and JPQL queries of OutboxEventRow may"
                                + " not work, because " + reason + ".");
        return transaction -> false;
    }
}
