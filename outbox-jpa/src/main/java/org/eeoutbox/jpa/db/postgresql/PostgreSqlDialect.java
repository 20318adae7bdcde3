package org.eeoutbox.jpa.db.postgresql;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.consumer.DatabaseError;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.dialect.IsolationLevels;
import org.eeoutbox.jpa.dialect.RelayDialect;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.retention.ReaderSettings;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.schema.Mutex;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.spi.ShardId;

/** PostgreSQL. Transaction settings are part of select lists, so they cost no round trip. */
public final class PostgreSqlDialect implements Dialect {

    private static final String TODAY = "CAST(statement_timestamp() AT TIME ZONE 'UTC' AS date)";

    /** Names no conflict target and returns no column, so the INSERT privilege is enough. */
    private static final String RECEIVE =
            "INSERT INTO outbox_inbox (consumer, event_id) VALUES (?, ?) ON CONFLICT DO NOTHING RETURNING 1";

    private static final String RECEIVE_AND_ADVANCE = "WITH fresh AS (" + RECEIVE + ") "
            + upsertSequence("SELECT CAST(? AS varchar), CAST(? AS varchar), CAST(? AS varchar), CAST(? AS varchar),"
                    + " CAST(? AS bigint), " + TODAY + " FROM fresh");

    private final CounterStatements counters = new CounterStatements(this);

    @Override
    public Optional<DatabaseError> classify(SQLException error) {
        return PostgreSqlErrors.classify(error);
    }

    @Override
    public Set<Integer> lacking(Sql sql, Set<Integer> characters) throws SQLException {
        return ServerEncoding.lacking(sql, characters);
    }

    @Override
    public Release minimum() {
        return new Release("PostgreSQL", 15, 0);
    }

    /** CURRENT_TIMESTAMP is the start of the transaction here, and no index can serve clock_timestamp(). */
    @Override
    public String text(Names names, String sql) {
        return names.in(sql.replace("CURRENT_TIMESTAMP", "statement_timestamp()"));
    }

    @Override
    public List<Counter> advanceCounters(CallerSql sql, List<Counter> increments) {
        return Counter.of(sql.query(counters.upsertCounters(increments.size()), Counter.parameters(increments)));
    }

    /** The insert draws its position after the counter's row has arrived, hence under its lock. */
    @Override
    public void insertCounted(CallerSql sql, Counter increment, String insert, String values, List<Object> parameters) {
        List<Object> all = new ArrayList<>(List.of(increment.channel(), increment.type(), increment.id()));
        all.addAll(parameters);
        String select = " SELECT " + values + ", counter.last_sequence FROM counter";
        sql.update("WITH " + counters.counter("?, ?, ?", "") + insert + select, all.toArray());
    }

    @Override
    public Optional<String> insertDrawingSequence(UnaryOperator<String> value) {
        return Optional.of("WITH " + counters.drawAndInsert(value, ""));
    }

    @Override
    public String insertDrawingSequence(List<String> parameters) {
        return counters.drawAndInsert(parameters);
    }

    /** Above READ COMMITTED nobody may write to a row that has changed since the transaction's first read. */
    @Override
    public Optional<String> advice(Connection connection) throws SQLException {
        if (connection.getTransactionIsolation() <= Connection.TRANSACTION_READ_COMMITTED) {
            return Optional.empty();
        }
        return Optional.of("The application's connections run at REPEATABLE READ or SERIALIZABLE: if"
                + " concurrent transactions fire events for one aggregate, all but one are rolled"
                + " back (SQLState 40001). Set the pool's isolation level to READ COMMITTED, or"
                + " retry such transactions.");
    }

    /** PostgreSQL runs READ UNCOMMITTED as READ COMMITTED. */
    @Override
    public void requireReadCommitted(Connection connection) throws SQLException {
        int level = connection.getTransactionIsolation();
        if (level > Connection.TRANSACTION_READ_COMMITTED) {
            throw IsolationLevels.refusal(level);
        }
    }

    /** Behind a transaction pooler, a session's level would stay with the server connection, for the next client. */
    @Override
    public boolean beginReadCommitted(Connection connection, Duration idleTimeout) throws SQLException {
        Sql sql = Sql.verbatim(connection);
        String begin =
                "SELECT current_setting('transaction_isolation'), " + PostgreSqlClaimReader.idleLimit(idleTimeout);
        connection.setAutoCommit(false);
        if (Collections.disjoint(sql.strings(begin), List.of("read committed", "read uncommitted"))) {
            connection.rollback();
            sql.execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
            sql.exists(begin);
        }
        return true;
    }

    @Override
    public boolean receive(CallerSql sql, String consumer, String eventId) {
        return !sql.query(RECEIVE, consumer, eventId).isEmpty();
    }

    @Override
    public boolean stillHas(CallerSql sql, String consumer, String eventId) {
        try {
            return !receive(sql, consumer, eventId);
        } catch (RuntimeException e) {
            if (!TransactionState.isConsequence(e)) {
                throw e;
            }
            return false;
        }
    }

    @Override
    public boolean remembersAbort() {
        return true;
    }

    @Override
    public boolean isAborted(Connection connection) throws SQLException {
        return TransactionState.isAborted(connection);
    }

    @Override
    public TransactionMark markTransaction(CallerSql sql) {
        OptionalLong id = sql.number("SELECT txid_current()");
        return later -> later.number("SELECT txid_current_if_assigned()").equals(id);
    }

    /**
     * Only if another session waits for the transaction. That may be the call's own, through REQUIRES_NEW, and would then wait for
     * ever. After a plain ROLLBACK, pgjdbc 42.7.13 and later would commit each statement of an XA branch by itself.
     */
    @Override
    public boolean rollBackFromOutside(Sql sql, BooleanSupplier mark) throws SQLException {
        String waiters = "SELECT 1 FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))";
        if (!sql.exists(waiters) || !mark.getAsBoolean()) {
            return false;
        }
        sql.execute("ROLLBACK AND CHAIN; SET TRANSACTION READ ONLY");
        return true;
    }

    @Override
    public String abortAdvice() {
        return "Any failed statement aborts the transaction, and the database's log names it. For an expected error,"
                + " use INSERT ... ON CONFLICT DO NOTHING, or roll back to a savepoint. With XA, that needs the SQL"
                + " statements SAVEPOINT and ROLLBACK TO SAVEPOINT, since JDBC's methods are refused.";
    }

    @Override
    public OptionalLong advance(CallerSql sql, SequenceKey key, long sequence) {
        return sql.number(upsertSequence("VALUES (?, ?, ?, ?, ?, " + TODAY + ")"), key.parameters(sequence));
    }

    @Override
    public Receipt receiveAndAdvance(CallerSql sql, String eventId, SequenceKey key, long sequence) {
        Object[] parameters = {key.consumer(), eventId, key.consumer(), key.source(), key.type(), key.id(), sequence};
        List<Object[]> rows = sql.query(RECEIVE_AND_ADVANCE, parameters);
        return new Receipt(!rows.isEmpty(), CallerSql.firstNumber(rows));
    }

    private static String upsertSequence(String rows) {
        return "INSERT INTO outbox_inbox_sequence AS s"
                + " (consumer, source, aggregatetype, aggregateid, last_sequence, seen_on) " + rows
                + " ON CONFLICT (consumer, source, aggregatetype, aggregateid) DO UPDATE"
                + " SET sequence_before = s.last_sequence,"
                + " last_sequence = GREATEST(s.last_sequence, EXCLUDED.last_sequence), seen_on = EXCLUDED.seen_on"
                + " RETURNING sequence_before";
    }

    @Override
    public void restorePositions(Sql sql) throws SQLException {
        new PositionSequence(sql).restore();
    }

    @Override
    public ClaimReader newClaimReader() {
        return new PostgreSqlClaimReader();
    }

    @Override
    public boolean lock(Sql sql, Duration idleTimeout, String row, Object... parameters) throws SQLException {
        return sql.exists(
                "SELECT " + PostgreSqlClaimReader.idleLimit(idleTimeout) + " FROM " + row + " FOR UPDATE", parameters);
    }

    /** A role lacks it if an early roles.sql has made it, and none has been run since. */
    @Override
    public boolean mayLockPendingEvents(Sql sql) throws SQLException {
        return sql.exists("SELECT 1 WHERE has_any_column_privilege('outbox_event', 'UPDATE')");
    }

    @Override
    public boolean isReadOnly(Sql sql) throws SQLException {
        return sql.exists("SELECT 1 WHERE current_setting('transaction_read_only') = 'on'");
    }

    /** PgBouncer lends a server connection from a transaction's first statement until its end. */
    @Override
    public void holdServerConnection(Connection connection, Runnable action) throws SQLException {
        boolean autoCommit = connection.getAutoCommit();
        connection.setAutoCommit(false);
        try {
            Sql.verbatim(connection).execute("SELECT 1");
            action.run();
        } finally {
            connection.rollback();
            connection.setAutoCommit(autoCommit);
        }
    }

    @Override
    public void prepareSettlement(Sql sql, Duration idleTimeout) throws SQLException {
        sql.exists("SELECT " + PostgreSqlClaimReader.BY_INDEX + PostgreSqlClaimReader.idleLimit(idleTimeout));
    }

    @Override
    public void makeDurable(Sql sql) throws SQLException {
        sql.execute("SET LOCAL synchronous_commit TO DEFAULT");
    }

    @Override
    public Fragment byIds(Sql sql, List<OutboxEvent> events) throws SQLException {
        return Fragment.of("id = ANY(?)", PostgreSqlClaimReader.array(sql, "uuid", events, OutboxEvent::id));
    }

    @Override
    public Fragment blockedRows(Sql sql, String channel, String type, List<String> ids) throws SQLException {
        return FixedPlans.blockedRows(sql, channel, type, ids);
    }

    @Override
    public Fragment queuedRows(Fragment range) {
        return FixedPlans.queuedRows(range);
    }

    @Override
    public Fragment plannedEachTime() {
        return FixedPlans.PLANNED_EACH_TIME;
    }

    /** The range keeps the planners of PostgreSQL 15 and 16 from scanning the whole shard. */
    @Override
    public Fragment inShard(Sql sql, ShardId shard, List<OutboxEvent> events) throws SQLException {
        LongSummaryStatistics range =
                events.stream().mapToLong(OutboxEvent::position).summaryStatistics();
        Object positions = PostgreSqlClaimReader.array(sql, "bigint", events, OutboxEvent::position);
        String condition = "channel = ? AND shard = ? AND position = ANY(?) AND position BETWEEN ? AND ?";
        return Fragment.of(condition, shard.channel(), shard.shard(), positions, range.getMin(), range.getMax());
    }

    /** The rows come from the DELETE itself, because the statement's snapshot may not see the version that it deletes. */
    @Override
    public int moveToHistory(Sql sql, String table, String columns, Fragment condition) throws SQLException {
        return sql.update(Fragment.of("WITH moved AS (DELETE FROM " + table)
                .where(condition)
                .append(" RETURNING " + EventColumns.ALL + ") " + RelayDialect.intoHistory(columns) + "moved"));
    }

    /** The planner rates a BRIN index by the column's order in the table, which does not matter to a Bloom filter. */
    @Override
    public void preferIndexes(Connection connection, boolean prefer) throws SQLException {
        Sql.verbatim(connection)
                .execute(
                        prefer
                                ? "SET LOCAL enable_seqscan = off; SET LOCAL jit = off; SET LOCAL max_parallel_workers_per_gather = 0"
                                : "SET LOCAL enable_seqscan TO DEFAULT; SET LOCAL max_parallel_workers_per_gather TO DEFAULT");
    }

    @Override
    public boolean indexesParkedCopies(Sql sql) throws SQLException {
        return sql.exists("SELECT 1 WHERE to_regclass('outbox_event_parked') IS NOT NULL");
    }

    @Override
    public boolean movesAtomically() {
        return true;
    }

    @Override
    public boolean tryLock(Sql sql, Mutex mutex, Duration idleTimeout, Duration lockTimeout) throws SQLException {
        return sql.exists("SELECT " + PostgreSqlClaimReader.idleLimit(idleTimeout) + ", set_config('lock_timeout', '"
                + lockTimeout.toMillis() + "', true) FROM " + mutex.row() + " FOR UPDATE SKIP LOCKED");
    }

    /** A locked row is in use, so it is no longer old. */
    @Override
    public int forgetSequences(Sql sql, long days, int limit) throws SQLException {
        String old = "SELECT ctid FROM outbox_inbox_sequence WHERE seen_on < " + TODAY + " - CAST(? AS integer)"
                + limit(limit) + " FOR UPDATE SKIP LOCKED";
        return sql.update("DELETE FROM outbox_inbox_sequence WHERE ctid = ANY(ARRAY(" + old + "))", days);
    }

    @Override
    public HistoryTables history(Runner runner, Names names) {
        return new HistoryPartitions(runner, names);
    }

    @Override
    public Optional<ReaderProgress> readerProgress(
            Runner runner, String slot, String publication, Sql.Work<Boolean> history, LongSupplier nanoClock) {
        return Optional.of(new SlotProgress(this, runner, new ReaderSettings(slot, publication), history, nanoClock));
    }

    @Override
    public boolean exists(Connection connection, Names names, String relation) throws SQLException {
        return Sql.verbatim(connection).exists("SELECT 1 WHERE to_regclass(?) IS NOT NULL", names.in(relation));
    }

    /** The first schema on the search path that has the table, which need not be the current one. */
    @Override
    public String schemaOf(Connection connection, String table) throws SQLException {
        String query = "SELECT nspname FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace"
                + " WHERE c.oid = to_regclass(quote_ident(?))";
        return Sql.verbatim(connection).strings(query, table).get(0);
    }

    @Override
    public Object entityTime(Instant time) {
        return parameter(time);
    }

    @Override
    public String eventSchemaQuery() {
        return "SELECT CAST(nspname AS text) FROM pg_namespace"
                + " WHERE oid = (SELECT relnamespace FROM pg_class WHERE oid = to_regclass('outbox_event'))";
    }

    @Override
    public List<String> schemasWith(Sql sql, String table) throws SQLException {
        String query = "SELECT nspname FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE relname = ?"
                + " AND has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(c.oid, 'SELECT')";
        return sql.strings(query, table);
    }

    @Override
    public String place(Names names) {
        return "CONCAT(current_database(), ' ', tableoid)";
    }

    /** The advisory lock serializes migrations, such as those of the init containers of several pods. */
    @Override
    public <T> T migrating(Sql sql, Duration lockTimeout, Sql.Work<T> work) throws SQLException {
        sql.execute("SET LOCAL lock_timeout = " + lockTimeout.toMillis());
        sql.execute("SELECT pg_advisory_xact_lock(hashtext('outboxctl migrate'))");
        // A session learns of the tables that its predecessor has created only when it next locks a table.
        sql.exists("SELECT 1 FROM pg_class LIMIT 1");
        return work.in(sql);
    }

    /** A deadlock is found only after a wait of a second. */
    @Override
    public boolean isLockTimeout(SQLException failure) {
        return "55P03".equals(failure.getSQLState()) || "40P01".equals(failure.getSQLState());
    }

    @Override
    public void prepareUpgrade(Connection connection, Scripts scripts, int first) throws SQLException {
        Upgrade.prepare(connection, scripts, first);
    }

    @Override
    public boolean commitsAtDdl() {
        return false;
    }

    @Override
    public void upgrade(Sql sql, String statement) throws SQLException {
        sql.execute(Upgrade.forOwnPartitions(statement));
    }

    /** PostgreSQL rejects a schema on the names of constraints and indexes. */
    @Override
    public String definition(Names names, String sql) {
        return names.inDefinition(sql, '"');
    }
}
