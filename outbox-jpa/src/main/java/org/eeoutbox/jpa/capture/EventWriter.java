package org.eeoutbox.jpa.capture;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import org.eeoutbox.OutboxCaptureException;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.payload.SharedPayload;
import org.eeoutbox.jpa.dialect.CaptureDialect;
import org.eeoutbox.jpa.dialect.CaptureDialect.Counter;
import org.eeoutbox.jpa.dialect.DatabaseErrors;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.jpa.store.Schema;

/**
 * Writes the events of one transaction on the connection of the application's own EntityManager, hence in its transaction: first the counters, whose locks put the transactions of an aggregate in order, then the rows.
 */
final class EventWriter {

    private static final int ROWS_PER_STATEMENT = 100;

    /** MariaDB takes statements of up to 16 MB unless it is told otherwise, and the text of a payload may need escapes. */
    private static final int BYTES_PER_STATEMENT = 4_000_000;

    private final CallerSql verbatim;
    private final CallerSql sql;
    private final Dialect dialect;
    private final Optional<EntityCapture> entities;
    private final Function<Map<String, String>, String> headerColumn;

    /** A writer that uses statements only. */
    EventWriter(TransactionSql sql, Schema schema) {
        this(sql, schema, Optional.empty(), escapingFor(sql, schema));
    }

    EventWriter(TransactionSql sql, Schema schema, EntityCapture entities) {
        this(sql, schema, Optional.of(entities), escapingFor(sql, schema));
    }

    private static Function<Map<String, String>, String> escapingFor(TransactionSql sql, Schema schema) {
        UnaryOperator<Set<Integer>> replaced = schema.dialect().replacedCharacters(() -> sql);
        return headers -> Headers.toColumn(headers, replaced);
    }

    /** A writer for one parked copy, whose headers have been encoded for its database. */
    static EventWriter forCopy(TransactionSql sql, Schema schema, String column) {
        return new EventWriter(sql, schema, Optional.empty(), _ -> column);
    }

    private EventWriter(
            TransactionSql sql,
            Schema schema,
            Optional<EntityCapture> entities,
            Function<Map<String, String>, String> headerColumn) {
        this.headerColumn = headerColumn;
        this.verbatim = sql;
        this.sql = schema.captureContext().through(sql);
        this.dialect = schema.dialect();
        this.entities = entities;
    }

    /** Writes entities where they fit, and statements otherwise. Flushes, so it must precede the provider's own flush. */
    void persist(EntityManager em, List<PendingEvent> events) {
        EntityCapture entities = this.entities.orElse(null);
        if (entities != null && entities.accepts(em, verbatim, events)) {
            boolean insertsDraw = isOneSequence(events) && entities.drawsSequences(em);
            explainConflict(() -> entities.persist(
                    em, events, headerColumn, insertsDraw ? event -> CaptureDialect.DRAW : drawSequences(events)::get));
        } else {
            write(events);
        }
    }

    /** Writes statements, which need no flush and so work at any point of the commit. */
    void write(List<PendingEvent> events) {
        explainConflict(() -> {
            if (isOneOrdered(events)) {
                insertCounted(events.get(0));
            } else {
                insert(events, drawSequences(events));
            }
        });
    }

    private static boolean isOneOrdered(List<PendingEvent> events) {
        return events.size() == 1 && events.get(0).message().ordered();
    }

    /** The counters of several aggregates must be locked in sorted order, so their INSERTs cannot do it. */
    private static boolean isOneSequence(List<PendingEvent> events) {
        return events.stream()
                .allMatch(event -> event.message().ordered()
                        && event.aggregate().equals(events.get(0).aggregate()));
    }

    private static void explainConflict(Runnable writing) {
        try {
            writing.run();
        } catch (PersistenceException e) {
            if (DatabaseErrors.advisesRetry(e)) {
                throw new OutboxCaptureException(
                        "The transaction is rolled back: its outbox events could not be written because of a"
                                + " deadlock or other lock conflict. Retry the whole transaction.",
                        e);
            }
            throw e;
        }
    }

    private Map<PendingEvent, Long> drawSequences(List<PendingEvent> events) {
        SortedMap<Aggregate, Integer> counts = new TreeMap<>();
        for (PendingEvent event : events) {
            if (event.message().ordered()) {
                counts.merge(event.aggregate(), 1, Integer::sum);
            }
        }
        Map<Aggregate, Long> next = advanceCounters(counts);
        Map<PendingEvent, Long> sequences = new IdentityHashMap<>();
        for (PendingEvent event : events) {
            if (event.message().ordered()) {
                sequences.put(event, next.merge(event.aggregate(), 1L, Long::sum) - 1);
            }
        }
        return sequences;
    }

    /** The first of the drawn sequences of each aggregate. */
    private Map<Aggregate, Long> advanceCounters(SortedMap<Aggregate, Integer> counts) {
        Map<Aggregate, Long> last = new HashMap<>();
        List<Counter> increments = new ArrayList<>();
        counts.forEach((aggregate, count) -> increments.add(increment(aggregate, count)));
        for (List<Counter> some : chunks(increments, increment -> 0)) {
            for (Counter counter : dialect.advanceCounters(sql, some)) {
                last.put(new Aggregate(counter.channel(), counter.type(), counter.id()), counter.value());
            }
        }
        Map<Aggregate, Long> first = new HashMap<>();
        counts.forEach((aggregate, count) -> {
            Long value = last.get(aggregate);
            if (value == null) {
                throw changedKey(aggregate);
            }
            first.put(aggregate, value - count + 1);
        });
        return first;
    }

    /** The message omits the ID, which may be personal data. */
    private OutboxCaptureException changedKey(Aggregate aggregate) {
        String cause = dialect.encodingProblem(verbatim)
                .map(problem -> "The application's connections " + problem)
                .orElse("Check that the connection's encoding is UTF-8, and that the ID is valid Unicode.");
        return new OutboxCaptureException("The transaction is rolled back: the key of an aggregate of type '"
                + aggregate.type() + "' on channel '" + aggregate.channel()
                + "' was changed on its way to the database and back. " + cause);
    }

    private void insert(List<PendingEvent> events, Map<PendingEvent, Long> sequences) {
        for (List<PendingEvent> some : chunks(events, event -> event.message().payloadSize())) {
            insert(
                    intoEvents(),
                    some.stream().filter(event -> !event.isDelayed()).toList(),
                    sequences);
            insert(intoWaiting(), some.stream().filter(PendingEvent::isDelayed).toList(), sequences);
        }
    }

    private void insert(String into, List<PendingEvent> events, Map<PendingEvent, Long> sequences) {
        if (events.isEmpty()) {
            return;
        }
        StringBuilder text = new StringBuilder(into + " VALUES ");
        List<Object> parameters = new ArrayList<>();
        String separator = "(";
        for (PendingEvent event : events) {
            text.append(separator).append(row(event, parameters)).append(", ");
            text.append(bind("?", sequences.get(event), parameters));
            if (event.isDelayed()) {
                text.append(", " + dueTime(event, parameters) + ", '" + event.waitingReason() + "'");
            }
            separator = "), (";
        }
        sql.update(text.append(')').toString(), parameters.toArray());
    }

    /** A delay is added to the database's time. This node's clock measures only how much of it has passed. */
    private String dueTime(PendingEvent event, List<Object> parameters) {
        OutboxMessage message = event.message();
        if (message.availableAfter().isEmpty()) {
            return bind(
                    dialect.instantParameter(),
                    message.availableAt().orElseThrow().toString(),
                    parameters);
        }
        Duration left = message.availableAfter().get().minus(Duration.between(event.occurredAt(), Instant.now()));
        return bind(dialect.later(), left.plusNanos(999_999).toMillis(), parameters);
    }

    private void insertCounted(PendingEvent event) {
        List<Object> parameters = new ArrayList<>();
        dialect.insertCounted(sql, increment(event.aggregate(), 1), intoEvents(), row(event, parameters), parameters);
    }

    private static Counter increment(Aggregate aggregate, int count) {
        return new Counter(aggregate.channel(), aggregate.type(), aggregate.id(), count);
    }

    private String intoEvents() {
        return "INSERT INTO outbox_event (" + EventColumns.CAPTURED + ")";
    }

    private String intoWaiting() {
        return "INSERT INTO outbox_waiting (" + EventColumns.CAPTURED + ", available_at, reason)";
    }

    /** The values of {@link EventColumns#CAPTURED} but the sequence. */
    private String row(PendingEvent event, List<Object> parameters) {
        OutboxMessage message = event.message();
        return String.join(
                ", ",
                bind("?", event.shard().channel(), parameters),
                bind("?", event.storedShard(), parameters),
                bind(dialect.uuidParameter(), event.id().toString(), parameters),
                bind("?", message.aggregateType(), parameters),
                bind("?", message.aggregateId(), parameters),
                bind("?", message.type(), parameters),
                bind("?", message.version(), parameters),
                bind("?", message.contentType(), parameters),
                bind(dialect.instantParameter(), event.occurredAt().toString(), parameters),
                bind("?", headerColumn.apply(event.headers()), parameters),
                bind("?", SharedPayload.of(message), parameters));
    }

    /** A null is written into the text: providers do not know the type of a null parameter and guess wrong. */
    private static String bind(String placeholder, Object value, List<Object> parameters) {
        if (value == null) {
            return "NULL";
        }
        parameters.add(value);
        return placeholder;
    }

    private static <T> List<List<T>> chunks(List<T> all, ToIntFunction<T> bytes) {
        List<List<T>> chunks = new ArrayList<>();
        int from = 0;
        long size = 0;
        for (int i = 0; i < all.size(); i++) {
            int more = bytes.applyAsInt(all.get(i));
            if (i > from && (i - from == ROWS_PER_STATEMENT || size + more > BYTES_PER_STATEMENT)) {
                chunks.add(all.subList(from, i));
                from = i;
                size = 0;
            }
            size += more;
        }
        if (from < all.size()) {
            chunks.add(all.subList(from, all.size()));
        }
        return chunks;
    }
}
