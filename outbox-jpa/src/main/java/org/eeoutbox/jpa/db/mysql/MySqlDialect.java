package org.eeoutbox.jpa.db.mysql;

import java.nio.ByteBuffer;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.jpa.dialect.innodb.InnoDbDialect;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.AggregateClause;
import org.jspecify.annotations.NullMarked;

/** MySQL. It has no RETURNING, so upserts are read back, and no UUID type, so ids are binary(16). */
@NullMarked
public final class MySqlDialect extends InnoDbDialect {

    @Override
    public Release minimum() {
        return new Release("MySQL", 8, 4);
    }

    /** Connector/J calls every server MySQL. */
    @Override
    public void requireSupported(DatabaseMetaData data) throws SQLException {
        if (data.getDatabaseProductVersion().contains("MariaDB")) {
            throw new OutboxConfigurationException("The data source points to MariaDB, but its driver reports MySQL."
                    + " Use MariaDB's own driver, without useMysqlMetadata.");
        }
        super.requireSupported(data);
    }

    /** There is no timeout for transactions alone. The second one covers a client that freezes while receiving rows. */
    @Override
    protected List<String> idleTimeouts() {
        return List.of("wait_timeout", "net_write_timeout");
    }

    @Override
    public Object parameter(Object value) {
        if (value instanceof UUID id) {
            return ByteBuffer.allocate(16)
                    .putLong(id.getMostSignificantBits())
                    .putLong(id.getLeastSignificantBits())
                    .array();
        }
        return super.parameter(value);
    }

    @Override
    public UUID uuid(ResultSet row, int column) throws SQLException {
        ByteBuffer bytes = ByteBuffer.wrap(row.getBytes(column));
        return new UUID(bytes.getLong(), bytes.getLong());
    }

    @Override
    public boolean hasUuidType() {
        return false;
    }

    @Override
    public String uuidParameter() {
        return "UUID_TO_BIN(?)";
    }

    @Override
    public String uuidAsText(String column) {
        return "BIN_TO_UUID(" + column + ")";
    }

    /** By default Connector/J ignores every fetch size but this one, which other drivers reject. */
    @Override
    public void stream(Statement query) throws SQLException {
        try {
            query.setFetchSize(Integer.MIN_VALUE);
        } catch (SQLException e) {
            super.stream(query);
        }
    }

    /** An explicit value raises AUTO_INCREMENT without the ALTER privilege. No other transaction sees the row. */
    @Override
    public void restorePositions(Sql sql) throws SQLException {
        String query = "SELECT MAX(position) FROM outbox_waiting WHERE reason = 'blocked'";
        long last = sql.first(row -> row.getLong(1), query).orElse(0L);
        if (last > 0) {
            UUID id = UUID.randomUUID();
            sql.update(
                    "INSERT INTO outbox_event (channel, shard, position, id, aggregatetype, aggregateid, type,"
                            + " schema_version, content_type, occurred_at) VALUES ('', 0, ?, ?, '', '', '', 1, '', CURRENT_TIMESTAMP)",
                    last,
                    id);
            delete(sql, "outbox_event", Fragment.in("id", List.of(id)));
        }
    }

    /** The upsert changes every row, so even an old snapshot shows the new values. */
    @Override
    public List<Counter> advanceCounters(CallerSql sql, List<Counter> increments) {
        sql.update(upsertCounters(increments.size(), " AS v (c, t, i, n)", "n"), Counter.parameters(increments));
        String key = "(" + AggregateClause.KEY + ")";
        return Counter.of(sql.query(
                "SELECT " + Counter.COLUMNS + " FROM outbox_aggregate FORCE INDEX (PRIMARY) WHERE "
                        + String.join(" OR ", Collections.nCopies(increments.size(), key)),
                increments.stream()
                        .flatMap(c -> Stream.of(c.channel(), c.type(), c.id()))
                        .toArray()));
    }

    /** Assignments run from left to right. They may change nothing, and then only a locking read is up to date. */
    @Override
    public OptionalLong advance(CallerSql sql, SequenceKey key, long sequence) {
        sql.update(
                "INSERT INTO outbox_inbox_sequence (" + SequenceKey.COLUMNS + ", last_sequence, seen_on)"
                        + " VALUES (?, ?, ?, ?, ?, UTC_DATE()) ON DUPLICATE KEY UPDATE sequence_before = last_sequence,"
                        + " last_sequence = GREATEST(last_sequence, ?), seen_on = UTC_DATE()",
                key.parameters(sequence, sequence));
        return sql.number(
                "SELECT sequence_before FROM outbox_inbox_sequence" + SequenceKey.WHERE + " FOR UPDATE",
                key.parameters());
    }

    /**
     * Deleting most rows of a table would scan all of them and wait for uncommitted ones. This hint prevents that; FORCE
     * INDEX in a multi-table DELETE does not.
     */
    @Override
    public int delete(Sql sql, String table, Fragment condition) throws SQLException {
        return sql.update(Fragment.of("DELETE /*+ INDEX(t PRIMARY) */ FROM " + table + " t")
                .where(condition));
    }

    /** Finds the rows by a read that takes no locks, whatever its plan. */
    @Override
    public int deleteRange(Sql sql, String table, String index, Fragment condition) throws SQLException {
        List<UUID> ids = sql.list(
                row -> uuid(row, 1), Fragment.of("SELECT id FROM " + table).where(condition));
        return delete(sql, table, Fragment.in("id", ids));
    }
}
