package org.eeoutbox.jpa.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.sql.DataSource;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.jdbc.SqlContext;
import org.eeoutbox.jpa.jdbc.Syntax;
import org.eeoutbox.spi.Backlog;

/**
 * Looks at the tables by one statement that reads, of each shard and of each table, a limited number of rows through an
 * index. A shard with more pending events than that is estimated: positions are dense alike at its beginning and behind.
 */
public final class JdbcBacklog implements Backlog {

    /** As many pending events of a shard are counted one by one. */
    static final int COUNTED_OF_SHARD = 1_000;

    /** As many waiting events, blocked aggregates and quarantined events of a channel are counted. */
    static final int MOST = 10_000;

    private static final Duration LONG = Duration.ofHours(1);

    private final DataSource dataSource;
    private final Schema schema;
    private final int shards;

    /**
     * A view that has not touched the database yet.
     *
     * @param dataSource where the tables are
     * @param schema the check that they are there
     * @param shards into how many parts each channel is divided
     */
    public JdbcBacklog(DataSource dataSource, Schema schema, int shards) {
        this.dataSource = dataSource;
        this.schema = schema;
        this.shards = shards;
    }

    @Override
    public Map<String, Standing> read(Set<String> channels) {
        Map<String, Standing> standings = new TreeMap<>();
        if (channels.isEmpty()) {
            return standings;
        }
        List<String> names = new ArrayList<>(new TreeSet<>(channels));
        SqlContext context = schema.context(dataSource);
        Syntax dialect = context.syntax();
        Object[] parameters = names.stream()
                .flatMap(name -> Collections.nCopies(4 + 3 * shards, name).stream())
                .toArray();
        List<Count> counts = names.stream().map(name -> new Count()).toList();
        try (Connection connection = dataSource.getConnection()) {
            context.on(connection)
                    .forEach(
                            row -> counts.get(row.getInt(1)).add(dialect, row), sql(dialect, names.size()), parameters);
            for (int i = 0; i < names.size(); i++) {
                standings.put(names.get(i), counts.get(i).standing());
            }
            return standings;
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    /**
     * Channels of others whose events have waited for long. It may be that nobody publishes them any more, as when a channel
     * has got another name.
     */
    Set<String> deserted(Set<String> served) {
        Set<String> others = new TreeSet<>();
        SqlContext context = schema.context();
        try (Connection connection = dataSource.getConnection()) {
            others.addAll(context.on(connection).strings("SELECT channel FROM outbox_channel"));
        } catch (SQLException e) {
            throw failed(e);
        }
        others.removeAll(served);
        Map<String, Standing> standings = read(others);
        others.removeIf(channel ->
                standings.get(channel).oldestAge().orElse(Duration.ZERO).compareTo(LONG) < 0);
        return others;
    }

    private static OutboxStoreException failed(SQLException e) {
        return new OutboxStoreException(
                "The backlog could not be read (SQLState " + e.getSQLState() + "): " + e.getMessage(), e);
    }

    /**
     * Rows of two kinds: what is known of a channel, and what is known of one of its shards. The order is that of an
     * index, so that a database which knows its tables need not collect all rows of a channel before it counts.
     */
    String sql(Syntax dialect, int channels) {
        List<String> parts = new ArrayList<>();
        for (int channel = 0; channel < channels; channel++) {
            parts.add(dialect.selectValues(channel + " AS c, -1 AS s,"
                    + " (SELECT COUNT(*) FROM outbox_channel WHERE channel = ? AND paused_since IS NOT NULL) AS a, "
                    + count(dialect, "outbox_waiting", "available_at", "shard, available_at", "") + " AS b, "
                    + count(dialect, "outbox_blocked", "held", "shard", " WHERE " + dialect.asCondition("held"))
                    + " AS d, "
                    + count(dialect, "outbox_quarantine", "position", "aggregatetype, aggregateid, position", "")
                    + " AS e, "
                    + "CURRENT_TIMESTAMP AS t"));
            for (int shard = 0; shard < shards; shard++) {
                String of = " FROM outbox_event WHERE channel = ? AND shard = " + shard;
                String first = " ORDER BY position";
                parts.add("SELECT " + channel + ", " + shard + ", COUNT(*), MIN(position), MAX(position),"
                        + " (SELECT MAX(position)" + of + "), (SELECT occurred_at" + of + first + dialect.limit(1) + ")"
                        + " FROM (SELECT position" + of + first + dialect.limit(COUNTED_OF_SHARD) + ") f");
            }
        }
        return String.join(" UNION ALL ", parts);
    }

    private static String count(Syntax dialect, String table, String columns, String order, String condition) {
        return "(SELECT COUNT(*) FROM (SELECT " + columns + " FROM " + table + " WHERE channel = ? ORDER BY " + order
                + dialect.limit(MOST) + ") n" + condition + ")";
    }

    /** What is known of one channel so far. */
    private static final class Count {

        private long pending;
        private long waiting;
        private long blocked;
        private long quarantined;
        private boolean paused;
        private Instant first;
        private Instant now;

        void add(Syntax dialect, ResultSet row) throws SQLException {
            if (row.getInt(2) < 0) {
                paused = row.getLong(3) > 0;
                waiting = row.getLong(4);
                blocked = row.getLong(5);
                quarantined = row.getLong(6);
                now = dialect.instant(row, 7);
                return;
            }
            pending += pending(row.getLong(3), row.getLong(4), row.getLong(5), row.getLong(6));
            Instant occurredAt = dialect.instant(row, 7);
            if (occurredAt != null && (first == null || occurredAt.isBefore(first))) {
                first = occurredAt;
            }
        }

        private static long pending(long counted, long from, long to, long last) {
            if (counted < COUNTED_OF_SHARD) {
                return counted;
            }
            return Math.round((double) counted * (last - from + 1) / (to - from + 1));
        }

        /** Nodes' clocks differ from the database's: a negative age is none. */
        Standing standing() {
            Optional<Duration> age = Optional.ofNullable(first)
                    .map(time -> Duration.between(time, now))
                    .map(time -> time.isNegative() ? Duration.ZERO : time);
            return new Standing(pending, age, waiting, blocked, quarantined, paused);
        }
    }
}
