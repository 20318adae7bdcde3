package org.eeoutbox.jpa.dialect;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.jdbc.Fragment;

/** What capture does in the application's transaction. */
public interface CaptureDialect {

    /** A row of outbox_aggregate, or an amount to add to one. */
    record Counter(String channel, String type, String id, long value) {

        public static final String COLUMNS = "channel, aggregatetype, aggregateid, last_sequence";

        /** Four parameters for each counter, in the order of {@link #COLUMNS}. */
        public static Object[] parameters(List<Counter> counters) {
            return counters.stream()
                    .flatMap(c -> Stream.<Object>of(c.channel, c.type, c.id, c.value))
                    .toArray();
        }

        public static List<Counter> of(List<Object[]> rows) {
            return rows.stream()
                    .map(r -> new Counter((String) r[0], (String) r[1], (String) r[2], ((Number) r[3]).longValue()))
                    .toList();
        }
    }

    /**
     * Adds to counters, creating the missing ones, above their {@link org.eeoutbox.jpa.schema.SequenceFloor}. Locks them
     * in the given order until the transaction ends.
     *
     * @return the new values, in any order
     */
    List<Counter> advanceCounters(CallerSql sql, List<Counter> increments);

    /**
     * Advances one counter and inserts one event: the most frequent case, which some databases do in one round trip.
     *
     * @param insert the statement up to its column list, which ends with the sequence
     * @param values expressions for the other columns
     */
    default void insertCounted(
            CallerSql sql, Counter increment, String insert, String values, List<Object> parameters) {
        List<Object> all = new ArrayList<>(parameters);
        all.add(advanceCounters(sql, List.of(increment)).get(0).value());
        sql.update(insert + " VALUES (" + values + ", ?)", all.toArray());
    }

    /** The sequence that asks {@link #insertDrawingSequence} for the next one. No event has it. */
    long DRAW = 0;

    /**
     * An insert of one row of {@link org.eeoutbox.jpa.schema.EventColumns#CAPTURED} that advances the aggregate's counter
     * too if the sequence is {@link #DRAW}. Empty if the database needs two statements for that.
     *
     * @param value the expression for a column's value, which may be used more than once
     */
    default Optional<String> insertDrawingSequence(UnaryOperator<String> value) {
        return Optional.empty();
    }

    /**
     * Returns the insert that also advances the aggregate's counter, for a provider that binds each column once.
     * Supported only by a dialect that can do both in one statement.
     *
     * @param parameters the columns in the order in which they are bound
     */
    default String insertDrawingSequence(List<String> parameters) {
        throw new UnsupportedOperationException();
    }

    /** Converts a text parameter to a UUID column's type. JPA providers disagree on how to bind anything but text. */
    default String uuidParameter() {
        return "CAST(? AS uuid)";
    }

    /** Converts a UUID column to text, for the same reason. */
    default String uuidAsText(String column) {
        return "CAST(" + column + " AS varchar(36))";
    }

    /** Whether a DELETE by key waits for a row's lock even if the committed row fails the rest of the condition. */
    default boolean locksBeforeFiltering() {
        return false;
    }

    /** A clause that makes a query see past its transaction's snapshot without waiting, if the database has one. */
    default String latestRows() {
        return "";
    }

    /** A true condition that keeps the database from reusing a plan that it has made for an empty table, if it would. */
    default Fragment plannedEachTime() {
        return Fragment.EMPTY;
    }

    /** Converts a text parameter such as 2026-01-31T12:00:00Z to a time column's type. */
    default String instantParameter() {
        return "CAST(? AS timestamp with time zone)";
    }

    /** Whether ids are stored in a UUID type; otherwise they are 16 bytes. */
    default boolean hasUuidType() {
        return true;
    }

    /** Whether times are stored in a type with a zone; otherwise they are local times in UTC. */
    default boolean hasZonedTimeType() {
        return true;
    }

    /** A time in a form that a JPA provider binds without shifting it. Text is safest, where the database converts it. */
    default Object entityTime(Instant time) {
        return hasZonedTimeType() ? time.toString() : time.toString().replace("Z", "");
    }

    /** A query, to be sent verbatim, for the schema to which an unqualified outbox_event refers. */
    default String eventSchemaQuery() {
        return "SELECT SCHEMA()";
    }

    /** What to change in the set-up of the application's connections, if anything. */
    default Optional<String> advice(Connection connection) throws SQLException {
        return Optional.empty();
    }

    /**
     * Names the connection's character set and the fix, if it lacks characters that the tables can store. The text continues
     * a sentence that begins with "The connections".
     */
    default Optional<String> encodingProblem(Connection connection) throws SQLException {
        return Optional.empty();
    }

    /** Returns a function that finds, among code points, those that the transaction's connection would silently replace. */
    default UnaryOperator<Set<Integer>> replacedCharacters(Supplier<? extends CallerSql> sql) {
        return characters -> Set.of();
    }

    /** Like {@link #encodingProblem(Connection)}, within the application's transaction. */
    default Optional<String> encodingProblem(CallerSql sql) {
        return Optional.empty();
    }
}
