package org.eeoutbox.jpa.schema;

import static java.util.Objects.requireNonNull;
import static org.eeoutbox.internal.consumer.Sequences.LOWEST_FLOOR;
import static org.eeoutbox.internal.consumer.Sequences.SECOND;

import java.sql.SQLException;
import java.time.Instant;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.jpa.jdbc.Sql;

/**
 * A lower bound for sequences, which lets an aggregate continue above numbers that its counter no longer records.
 *
 * <p>A floor is a whole second, counted in microseconds since 1970. The clock is the one thing that a restore does not
 * rewind, no aggregate outruns it, and the number stays exact in JSON (below 2^53) until the year 2255.
 *
 * <p>Each floor is the time in a row of outbox_schema with a negative version. Every role can read that table,
 * so capture needs no other privilege.
 */
public enum SequenceFloor {
    /** New counters start above it. Never below {@link #RESTART}. */
    START(-2),
    /** Existing counters jump above it. */
    RESTART(-1);

    /** On InnoDB, capture may queue behind an update that is waiting for the row. */
    private static final int TIMEOUT_SECONDS = 5;

    private final int version;

    SequenceFloor(int version) {
        this.version = version;
    }

    /**
     * Makes new counters start above a sequence. Commit this before deleting the counter that holds it: a transaction
     * with an older snapshot still reads the old floor.
     */
    public static void raiseStart(Sql sql, long sequence) throws SQLException {
        START.raise(sql, Math.max(LOWEST_FLOOR, (sequence + SECOND - 1) / SECOND * SECOND));
    }

    /** Raises both floors to the database's time, and returns the next sequence of every aggregate. */
    public static long restart(Sql sql) throws SQLException {
        long floor = Math.max(sql.now().getEpochSecond() * SECOND, Math.max(LOWEST_FLOOR, START.read(sql))) + SECOND;
        START.raise(sql, floor);
        RESTART.raise(sql, floor);
        return floor + 1;
    }

    /** An SQL expression for the floor. */
    public String expression(SchemaDialect dialect) {
        return "COALESCE((SELECT " + dialect.epochSeconds("applied_at") + " * " + SECOND + row() + "), 0)";
    }

    /** Whether the floor has its row, which a dump without data lacks. */
    public boolean exists(Sql sql) throws SQLException {
        return sql.exists("SELECT version" + row());
    }

    /** Reads the floor, or throws {@link OutboxConfigurationException} if its row is missing. */
    public long read(Sql sql) throws SQLException {
        return sql.first(
                        row -> requireNonNull(sql.instant(row, 1)).getEpochSecond() * SECOND,
                        "SELECT applied_at" + row())
                .orElseThrow(
                        () -> new OutboxConfigurationException(
                                "The row with version " + version
                                        + " is missing from outbox_schema. Insert it as in v3.sql, then run 'outboxctl restart-sequences'."));
    }

    private void raise(Sql sql, long floor) throws SQLException {
        if (read(sql) < floor) {
            Instant time = Instant.ofEpochSecond(floor / SECOND);
            String update = "UPDATE outbox_schema SET applied_at = ? WHERE version = ? AND applied_at < ?";
            sql.withTimeout(TIMEOUT_SECONDS).update(update, time, version, time);
        }
    }

    private String row() {
        return " FROM outbox_schema WHERE version = " + version;
    }
}
