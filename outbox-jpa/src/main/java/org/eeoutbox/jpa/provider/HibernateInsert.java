package org.eeoutbox.jpa.provider;

import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.persistence.HibernateInserts;
import org.eeoutbox.jpa.EventRow;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.store.Schema;
import org.jspecify.annotations.NullMarked;

/** Hibernate with the outbox's own INSERT for the entity, which names the schema and can draw the sequence. */
@NullMarked
record HibernateInsert(HibernateInserts hibernate, InsertText insert) implements EntityMapping {

    /** Replaces Hibernate's INSERT for events with the outbox's own. Empty if Hibernate keeps its statement. */
    static Optional<EntityMapping> install(Object session, Schema schema) {
        if (!schema.names().areDefault()
                || schema.dialect().insertDrawingSequence(column -> column).isEmpty()) {
            return Optional.empty();
        }
        try {
            HibernateInserts hibernate = ServiceLoader.load(HibernateInserts.class, EventRow.class.getClassLoader())
                    .iterator()
                    .next();
            List<String> columns = hibernate.parameters(session, EventRow.class);
            if (!Set.copyOf(columns).equals(Set.of(EventColumns.CAPTURED.split(", ", -1)))) {
                throw new UnsupportedOperationException("Hibernate binds the columns " + columns);
            }
            InsertText insert = new InsertText(schema, schema.dialect().insertDrawingSequence(columns));
            hibernate.replace(session, EventRow.class, insert.text());
            return Optional.of(new HibernateInsert(hibernate, insert));
        } catch (ReflectiveOperationException | RuntimeException | LinkageError | ServiceConfigurationError e) {
            Log.named("org.eeoutbox.capture")
                    .log(
                            System.Logger.Level.INFO,
                            "OUTBOX-140 Events are written with Hibernate's own INSERT, which takes more round trips,"
                                    + " because it cannot be replaced (" + e + ").");
            return Optional.empty();
        }
    }

    @Override
    public boolean canPersist(CallerSql transaction) {
        return insert.isCurrent();
    }

    @Override
    public boolean drawsSequences() {
        return true;
    }

    /**
     * Hibernate keeps the order of one entity's rows, so they share a flush. They share no JDBC batch, because the driver
     * quotes the headers and the payload of a failed batch, and Hibernate logs them.
     */
    @Override
    public void persist(EntityManager em, List<EventRow> rows) {
        hibernate.withoutBatching(em.getDelegate(), () -> {
            rows.forEach(em::persist);
            em.flush();
        });
    }
}
