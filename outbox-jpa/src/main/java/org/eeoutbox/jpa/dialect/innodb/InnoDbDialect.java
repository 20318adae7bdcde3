package org.eeoutbox.jpa.dialect.innodb;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.DatabaseError;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.dialect.IsolationLevels;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.SequenceFloor;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What databases on InnoDB share. Times are datetime(6) in UTC and cross the driver as local times, because it would
 * shift any other type between the zones of the JVM and the session.
 */
@NullMarked
public abstract class InnoDbDialect implements Dialect {

    private static final String DIVE_LIMIT = "eq_range_index_dive_limit";

    private static final int LOCK_WAIT_TIMEOUT = 1205;
    private static final int DEADLOCK = 1213;

    /** The table, column or index exists, or what is to be dropped does not. */
    private static final Set<Integer> ALREADY_APPLIED = Set.of(1050, 1060, 1061, 1091);

    /** The session variables, in seconds, that end an idle transaction. */
    protected abstract List<String> idleTimeouts();

    @Override
    public Optional<DatabaseError> classify(SQLException error) {
        return InnoDbErrors.classify(error);
    }

    @Override
    public String text(Names names, String sql) {
        return definition(names, sql.replace("CURRENT_TIMESTAMP", "UTC_TIMESTAMP(6)"));
    }

    @Override
    public Set<Integer> lacking(Sql sql, Set<Integer> characters) throws SQLException {
        return ConnectionCharsets.of(sql).lacking(sql, characters);
    }

    @Override
    public Optional<String> encodingProblem(Connection connection) throws SQLException {
        return ConnectionCharsets.of(Sql.verbatim(connection)).problem();
    }

    @Override
    public UnaryOperator<Set<Integer>> replacedCharacters(Supplier<? extends CallerSql> sql) {
        return new ConnectionCharsets.OfTransaction(sql);
    }

    @Override
    public Optional<String> encodingProblem(CallerSql sql) {
        return ConnectionCharsets.of(sql).problem();
    }

    @Override
    public String later() {
        return "CURRENT_TIMESTAMP + INTERVAL (? * 1000) MICROSECOND";
    }

    @Override
    public Object parameter(Object value) {
        return value instanceof Instant time ? LocalDateTime.ofInstant(time, ZoneOffset.UTC) : value;
    }

    @Override
    public @Nullable Instant instant(ResultSet row, int column) throws SQLException {
        // MariaDB's driver moves a LocalDateTime that falls into the JVM zone's daylight saving gap.
        Timestamp time =
                row.getTimestamp(column, new GregorianCalendar(TimeZone.getTimeZone(ZoneOffset.UTC), Locale.ROOT));
        return time == null ? null : time.toInstant();
    }

    @Override
    public boolean hasZonedTimeType() {
        return false;
    }

    @Override
    public String instantParameter() {
        return "CAST(TRIM(TRAILING 'Z' FROM ?) AS datetime(6))";
    }

    @Override
    public boolean locksBeforeFiltering() {
        return true;
    }

    @Override
    public String latestRows() {
        return " FOR UPDATE SKIP LOCKED";
    }

    /**
     * At REPEATABLE READ, the default, relays would block each other with gap locks and miss what a shard's last holder
     * removed. Without index dives, a list of over 200 values is planned by statistics and may scan the whole table.
     */
    @Override
    public void begin(Connection connection, Duration idleTimeout) throws SQLException {
        long seconds = Math.max(1, idleTimeout.plusMillis(999).toSeconds());
        set(connection, v -> "@outbox_" + v + " = @@" + v + ", " + v + " = " + (v.equals(DIVE_LIMIT) ? 0 : seconds));
        Sql.verbatim(connection).execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
    }

    @Override
    public void end(Connection connection) throws SQLException {
        set(connection, variable -> variable + " = @outbox_" + variable);
    }

    private void set(Connection connection, UnaryOperator<String> assignment) throws SQLException {
        Stream<String> variables = Stream.concat(idleTimeouts().stream(), Stream.of(DIVE_LIMIT));
        Sql.verbatim(connection).execute(variables.map(assignment).collect(Collectors.joining(", ", "SET ", "")));
    }

    /** Any level will do, because {@link #begin} sets it. */
    @Override
    public void requireReadCommitted(Connection connection) {}

    @Override
    public Optional<String> advice(Connection connection) throws SQLException {
        return connection.getTransactionIsolation() == Connection.TRANSACTION_READ_UNCOMMITTED
                ? Optional.of(IsolationLevels.DIRTY_READS)
                : Optional.empty();
    }

    /** MariaDB 12 names the values of read_only. Aurora's readers set only InnoDB's variable. */
    @Override
    public boolean isReadOnly(Sql sql) throws SQLException {
        List<String> off = List.of("0", "OFF");
        Sql.Mapper<Boolean> eitherIsOn = row -> !off.contains(row.getString(1)) || !off.contains(row.getString(2));
        return sql.first(eitherIsOn, "SELECT @@read_only, @@innodb_read_only").orElseThrow();
    }

    /** Without the hint, locking most rows of a table may scan all of them and wait for uncommitted ones. */
    @Override
    public void lockRows(Sql sql, String table, Fragment condition) throws SQLException {
        Dialect.super.lockRows(sql, table + " FORCE INDEX (PRIMARY)", condition);
    }

    @Override
    public ClaimReader newClaimReader() {
        return new InnoDbClaimReader();
    }

    @Override
    public TransactionMark markTransaction(CallerSql sql) {
        return SavepointMark.set(sql);
    }

    @Override
    public Optional<Function<CallerSql, TransactionMark>> rollbackMark() {
        return Optional.of(RollbackMark::set);
    }

    @Override
    public String abortAdvice() {
        return "A deadlock rolls back the whole transaction, with its savepoints, so it cannot be handled within the"
                + " call.";
    }

    /** IGNORE would also cut values that are too long, but lengths are checked before. */
    @Override
    public boolean receive(CallerSql sql, String consumer, String eventId) {
        return sql.update("INSERT IGNORE INTO outbox_inbox (consumer, event_id) VALUES (?, ?)", consumer, eventId) > 0;
    }

    @Override
    public int forgetSequences(Sql sql, long days, int limit) throws SQLException {
        return sql.update(
                "DELETE FROM outbox_inbox_sequence WHERE seen_on < UTC_DATE() - INTERVAL ? DAY" + limit(limit), days);
    }

    @Override
    public boolean exists(Connection connection, Names names, String relation) throws SQLException {
        String in = inSchema(names);
        Sql sql = Sql.verbatim(connection);
        String name = names.value(relation);
        return sql.exists("SELECT 1 FROM information_schema.tables" + in + " AND table_name = ?", name)
                || sql.exists("SELECT 1 FROM information_schema.statistics" + in + " AND index_name = ?", name);
    }

    /** Restricts a query of information_schema to the outbox's schema. */
    static String inSchema(Names names) {
        return " WHERE table_schema = " + (names.schema() == null ? "DATABASE()" : "'" + names.schema() + "'");
    }

    @Override
    public String schemaOf(Connection connection, String table) throws SQLException {
        return Sql.verbatim(connection).strings("SELECT DATABASE()").get(0);
    }

    /** With a named schema, the connection's current database does not matter. */
    @Override
    public String place(Names names) {
        return names.schema() == null ? "DATABASE()" : "''";
    }

    @Override
    public <T> T migrating(Sql sql, Duration lockTimeout, Sql.Work<T> work) throws SQLException {
        sql.execute("SET @outbox_lock_wait = @@lock_wait_timeout, lock_wait_timeout = "
                + Math.max(1, lockTimeout.toSeconds()));
        return sql.andFinally(work, last -> last.execute("SET lock_wait_timeout = @outbox_lock_wait"));
    }

    @Override
    public boolean isLockTimeout(SQLException failure) {
        return failure.getErrorCode() == LOCK_WAIT_TIMEOUT || failure.getErrorCode() == DEADLOCK;
    }

    /** Each DDL statement is atomic, so a script continues where it has stopped. */
    @Override
    public void upgrade(Sql sql, String statement) throws SQLException {
        try {
            sql.execute(statement);
        } catch (SQLException e) {
            if (!ALREADY_APPLIED.contains(e.getErrorCode())) {
                throw e;
            }
        }
    }

    @Override
    public void createSchema(Sql sql, String schema) throws SQLException {
        sql.execute("CREATE DATABASE `" + schema + '`');
    }

    @Override
    public String definition(Names names, String sql) {
        return names.inDefinition(sql, '`');
    }

    @Override
    public String epochSeconds(String column) {
        return "TIMESTAMPDIFF(SECOND, '1970-01-01', " + column + ")";
    }

    /** A row comparison would scan the index from its start. */
    @Override
    public Fragment countersAfter(String channel, String type, String id) {
        String after = "channel > ? OR channel = ? AND (aggregatetype > ? OR aggregatetype = ? AND aggregateid > ?)";
        return Fragment.of(after, channel, channel, type, type, id);
    }

    /**
     * The statement that advances counters.
     *
     * @param alias follows the list of rows
     * @param proposed how the update refers to the sequence that would have been inserted
     */
    protected final String upsertCounters(int rows, String alias, String proposed) {
        String start = SequenceFloor.START.expression(this);
        return "INSERT INTO outbox_aggregate (" + Counter.COLUMNS + ") VALUES "
                + Sql.repeat("(?,?,?,? + " + start + ")", rows) + alias + " ON DUPLICATE KEY UPDATE last_sequence = "
                + proposed + " - " + start + " + GREATEST(last_sequence, " + SequenceFloor.RESTART.expression(this)
                + ")";
    }
}
