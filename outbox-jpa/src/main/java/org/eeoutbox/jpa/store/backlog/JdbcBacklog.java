package org.eeoutbox.jpa.store.backlog;

import static java.util.Objects.requireNonNull;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.sql.DataSource;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.dialect.ClaimReader.Index;
import org.eeoutbox.jpa.jdbc.Chunks;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.jdbc.Syntax;
import org.eeoutbox.jpa.store.EventTable;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.backlog.BacklogPart.Kind;
import org.eeoutbox.jpa.store.backlog.BacklogPart.Result;
import org.eeoutbox.jpa.store.state.ScheduledEvents;
import org.eeoutbox.spi.Backlog;
import org.jspecify.annotations.Nullable;

/**
 * Reads the backlog in two steps. One statement finds the {@linkplain BacklogPart parts} of the tables that have rows, and
 * further ones count a limited number of rows in each, through an index. A shard with more pending events than that is
 * estimated, on the assumption that its positions are equally dense throughout.
 */
public final class JdbcBacklog implements Backlog {

    /** The most pending events of a shard that are counted one by one. */
    static final int COUNTED_OF_SHARD = 1_000;

    /** The limit for counting a channel's waiting events, blocked aggregates and quarantined events, and a shard's due events. */
    static final int MOST = 10_000;

    /**
     * The maximum number of backlog parts in one UNION. The time and memory to plan a statement grow faster than its
     * length.
     */
    private static final int PARTS_PER_STATEMENT = 20;

    private static final Duration LONG = Duration.ofHours(1);

    private final DataSource dataSource;
    private final SqlRunner runner;
    private final Schema schema;
    private final int shards;

    /**
     * Creates a reader of the backlog, without connecting to the database.
     *
     * @param shards the number of shards of each channel
     */
    public JdbcBacklog(DataSource dataSource, Schema schema, int shards) {
        this.dataSource = dataSource;
        this.runner = new SqlRunner(dataSource, schema::context);
        this.schema = schema;
        this.shards = shards;
    }

    @Override
    public Map<String, Standing> read(Set<String> channels) {
        Map<String, Standing> standings = new TreeMap<>();
        if (channels.isEmpty()) {
            return standings;
        }
        Survey survey = survey(channels);
        Map<String, Count> counts = new TreeMap<>();
        channels.forEach(channel -> counts.put(channel, new Count()));
        for (List<BacklogPart> parts : Chunks.of(survey.parts(), PARTS_PER_STATEMENT)) {
            for (Result result :
                    query(sql -> sql.list(row -> Result.of(sql, row), BacklogPart.query(sql.syntax(), parts)))) {
                BacklogPart part = parts.get(result.index());
                requireNonNull(counts.get(part.channel())).add(part.kind(), result);
            }
        }
        counts.forEach((channel, count) ->
                standings.put(channel, count.standing(survey.paused().contains(channel))));
        return standings;
    }

    @Override
    public Map<String, Long> failing(Set<String> channels) {
        Map<String, Long> counts = new TreeMap<>();
        if (channels.isEmpty()) {
            return counts;
        }
        List<BacklogPart> waiting = survey(channels).parts().stream()
                .filter(part -> part.kind() == Kind.WAITING && part.shard() != ScheduledEvents.SHARD)
                .toList();
        for (List<BacklogPart> parts : Chunks.of(waiting, PARTS_PER_STATEMENT)) {
            Sql.Mapper<Map.Entry<String, Long>> count = row -> Map.entry(row.getString(1), row.getLong(2));
            query(sql -> sql.list(count, BacklogPart.failingQuery(sql.syntax(), parts)))
                    .forEach(shard -> counts.merge(shard.getKey(), shard.getValue(), Long::sum));
        }
        return counts;
    }

    @Override
    public Optional<Duration> untilDue(Set<String> channels) {
        if (channels.isEmpty()) {
            return Optional.empty();
        }
        Survey survey = survey(channels);
        List<BacklogPart> waiting = survey.parts().stream()
                .filter(part -> part.kind() == Kind.WAITING && !survey.paused().contains(part.channel()))
                .toList();
        List<Duration> times = new ArrayList<>();
        for (List<BacklogPart> parts : Chunks.of(waiting, PARTS_PER_STATEMENT)) {
            query(sql -> sql.list(row -> untilDue(sql, row), BacklogPart.firstDueQuery(sql.syntax(), parts)))
                    .forEach(time -> time.ifPresent(times::add));
        }
        return times.stream().min(Duration::compareTo).map(time -> time.isNegative() ? Duration.ZERO : time);
    }

    private static Optional<Duration> untilDue(Sql sql, ResultSet row) throws SQLException {
        Instant now = requireNonNull(sql.instant(row, "read_at"));
        return Optional.ofNullable(sql.instant(row, "due_at")).map(due -> Duration.between(now, due));
    }

    /**
     * The result of the first backlog query: the parts of the tables that may have rows to count, and the paused
     * channels.
     */
    private record Survey(List<BacklogPart> parts, Set<String> paused) {}

    private Survey survey(Set<String> names) {
        Set<String> channels = new TreeSet<>(names);
        Fragment query = surveyQuery(schema.context(dataSource).syntax(), channels);
        List<BacklogPart> parts = new ArrayList<>();
        Set<String> paused = new HashSet<>();
        Sql.Mapper<Map.Entry<String, Integer>> collect = row -> {
            String channel = row.getString("channel");
            int shard = row.getInt("shard");
            if (row.getBoolean("paused")) {
                paused.add(channel);
            }
            if (row.getBoolean("has_rows")) {
                parts.add(new BacklogPart(firstKind(shard), channel, shard));
            }
            if (row.getBoolean("has_waiting")) {
                parts.add(new BacklogPart(Kind.WAITING, channel, shard));
            }
            return Map.entry(channel, shard);
        };
        Set<Map.Entry<String, Integer>> registered = new HashSet<>(query(sql -> sql.list(collect, query)));
        // A shard that no relay has registered may have rows too.
        for (String channel : channels) {
            for (int shard = ScheduledEvents.SHARD; shard < shards; shard++) {
                if (!registered.contains(Map.entry(channel, shard))) {
                    parts.add(new BacklogPart(firstKind(shard), channel, shard));
                    parts.add(new BacklogPart(Kind.WAITING, channel, shard));
                }
            }
        }
        return new Survey(parts, paused);
    }

    /**
     * Returns the kind of rows that the survey's {@code has_rows} column refers to. The shard of scheduled events has
     * no pending ones, so its column reports the whole channel's failures instead.
     */
    private static Kind firstKind(int shard) {
        return shard == ScheduledEvents.SHARD ? Kind.FAILED : Kind.PENDING;
    }

    private Fragment surveyQuery(Syntax syntax, Set<String> channels) {
        ClaimReader reader = schema.dialect().newClaimReader();
        String ofChannel = "x.channel = c.channel";
        String hasFailed =
                reader.anyRow(Index.BLOCKED, ofChannel) + " OR " + reader.anyRow(Index.QUARANTINE, ofChannel);
        String hasScheduled = reader.anyRow(Index.DUE, ofChannel + " AND x.shard = " + ScheduledEvents.SHARD);
        String byChannel = "SELECT c.channel, " + ScheduledEvents.SHARD + " AS shard, " + syntax.asValue(hasFailed)
                + " AS has_rows, " + syntax.asValue(hasScheduled) + " AS has_waiting, "
                + syntax.asValue("c.paused_since IS NOT NULL") + " AS paused FROM outbox_channel c";
        String byShard =
                "SELECT s.channel, s.shard, " + syntax.asValue(reader.anyRow(Index.EVENTS, ClaimReader.OF_SHARD)) + ", "
                        + syntax.asValue(reader.anyRow(Index.DUE, ClaimReader.OF_SHARD)) + ", " + syntax.literal(false)
                        + " FROM outbox_shard s";
        return Fragment.unionAll(List.of(
                Fragment.of(byChannel).where(Fragment.in("c.channel", channels)),
                Fragment.of(byShard).where(Fragment.in("s.channel", channels))));
    }

    /**
     * Runs one statement on a newly borrowed connection, so that the relay can poll between statements even with a pool
     * of one.
     */
    private <T> T query(Sql.Work<T> statement) {
        return runner.read("The backlog could not be read", statement);
    }

    /**
     * Returns the channels outside {@code served} whose oldest event has been due for an hour or more. Perhaps no relay
     * publishes them any more, as after a rename.
     */
    public Set<String> deserted(Set<String> served) {
        Set<String> others = others(served);
        read(others).forEach((channel, standing) -> {
            if (standing.oldestAge().orElse(Duration.ZERO).compareTo(LONG) < 0) {
                others.remove(channel);
            }
        });
        return others;
    }

    /** Returns the registered channels that are not in {@code served}. */
    public Set<String> others(Set<String> served) {
        Set<String> others = new TreeSet<>(channels());
        others.removeAll(served);
        return others;
    }

    @Override
    public Set<String> channels() {
        List<String> registered = query(sql -> sql.strings("SELECT channel FROM outbox_channel"));
        return new TreeSet<>(registered);
    }

    /**
     * Whether a consumer's parking channel has quarantined events. Requests to reprocess share that channel, and do not
     * count.
     */
    boolean hasQuarantinedCopies(String channel) {
        String copies = "SELECT 1 FROM outbox_quarantine WHERE channel = ? AND NOT (" + EventTable.IS_REQUEST + ")";
        return query(sql -> sql.exists(copies + sql.syntax().limit(1), channel));
    }

    /** Adds up the backlog counts of one channel. */
    private static final class Count {

        private long pending;
        private long waiting;
        private long blocked;
        private long quarantined;

        private @Nullable Duration age;
        private @Nullable Duration retryAfterAge;

        void add(Kind kind, Result result) {
            List<Long> numbers = result.numbers();
            switch (kind) {
                case PENDING -> pending += pending(numbers.get(0), numbers.get(1), numbers.get(2), numbers.get(3));
                case WAITING -> {
                    pending += numbers.get(0);
                    waiting += numbers.get(1) + numbers.get(2);
                    retryAfterAge = older(retryAfterAge, result.requestedSince(), result.now());
                }
                case FAILED -> {
                    blocked = numbers.get(0);
                    quarantined = numbers.get(1);
                }
            }
            if (kind != Kind.FAILED) {
                age = older(age, result.readySince(), result.now());
            }
        }

        private static @Nullable Duration older(@Nullable Duration known, @Nullable Instant since, Instant now) {
            if (since == null) {
                return known;
            }
            Duration found = Duration.between(since, now);
            // Nodes' clocks differ from the database's, so a negative age counts as zero.
            return Collections.max(List.of(found, known == null ? Duration.ZERO : known));
        }

        private static long pending(long counted, long from, long to, long last) {
            if (counted < COUNTED_OF_SHARD) {
                return counted;
            }
            return Math.round((double) counted * (last - from + 1) / (to - from + 1));
        }

        Standing standing(boolean paused) {
            return new Standing(
                    pending,
                    Optional.ofNullable(age),
                    Math.min(waiting, MOST),
                    blocked,
                    quarantined,
                    paused,
                    Optional.ofNullable(retryAfterAge));
        }
    }
}
