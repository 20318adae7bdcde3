package org.eeoutbox.jpa.capture;

import jakarta.persistence.EntityManager;
import jakarta.persistence.metamodel.Metamodel;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.eeoutbox.jpa.EventRow;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.provider.EntityMapping;
import org.eeoutbox.jpa.provider.JpaProvider;
import org.eeoutbox.jpa.store.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes the events of an ordinary transaction as {@link EventRow} entities. Thread-safe.
 *
 * <p>SQL statements are used instead with {@code outbox.capture=sql} or custom table names, for a transaction with a scheduled event
 * or more than four events, and for events fired during the provider's final flush. They are also used on Hibernate without
 * outbox-hibernate, when settings change the mapping (OUTBOX-140), and for a unit without the outbox's mapping file.
 */
@NullMarked
final class EntityCapture {

    /** The values of {@code outbox.capture}. */
    enum Mode {
        ENTITY,
        SQL
    }

    /** Each entity may cost a round trip and a dirty check of the persistence context; one statement takes 100 rows. */
    private static final int MAX_EVENTS = 4;

    /** A server may start a unit more than once: Open Liberty does for each component that resolves its data source. */
    private final Map<Metamodel, EntityMapping> mappings = new ConcurrentHashMap<>();

    private final Mode mode;
    private final Schema schema;

    EntityCapture(Mode mode, Schema schema) {
        this.mode = mode;
        this.schema = schema;
    }

    /** Adapts the mapping at the first call. JPQL queries need that in either mode. */
    EntityMapping prepare(EntityManager em) {
        // May wait for the database, which must not happen under the map's lock.
        schema.dialect();
        return mappings.computeIfAbsent(
                em.getMetamodel(), unit -> JpaProvider.of(em).adaptMapping(schema));
    }

    boolean accepts(EntityManager em, CallerSql transaction, List<PendingEvent> events) {
        EntityMapping mapping = prepare(em);
        return mode == Mode.ENTITY
                && schema.names().areDefault()
                && events.size() <= MAX_EVENTS
                && events.stream().noneMatch(PendingEvent::isDelayed)
                && mapping.canPersist(transaction);
    }

    boolean drawsSequences(EntityManager em) {
        return prepare(em).drawsSequences();
    }

    void persist(
            EntityManager em,
            List<PendingEvent> events,
            Function<Map<String, String>, String> headerColumn,
            Function<PendingEvent, @Nullable Long> sequences) {
        List<EventRow> rows = events.stream()
                .map(event -> new EventRow(
                        event.id(),
                        event.message(),
                        headerColumn.apply(event.headers()),
                        event.shard(),
                        sequences.apply(event),
                        event.occurredAt().truncatedTo(ChronoUnit.MICROS)))
                .toList();
        prepare(em).persist(em, rows);
        // An extended persistence context would keep every payload.
        rows.forEach(em::detach);
    }
}
