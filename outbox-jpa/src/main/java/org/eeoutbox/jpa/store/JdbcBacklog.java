package org.eeoutbox.jpa.store;

import static java.util.Objects.requireNonNull;

import java.sql.Connection;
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
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.dialect.ClaimReader.Index;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlContext;
import org.eeoutbox.jpa.jdbc.Syntax;
import org.eeoutbox.jpa.jdbc.Where;
import org.eeoutbox.jpa.store.BacklogPart.Kind;
import org.eeoutbox.spi.Backlog;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads the backlog in two steps. One statement finds the {@linkplain BacklogPart parts} of the tables that have rows, and
 * further ones count a limited number of rows in each, through an index. A shard with more pending events than that is
 * estimated: positions are dense alike at its beginning and behind.
 */
@NullMarked
public final class JdbcBacklog implements Backlog {

    /** As many pending events of a shard are counted one by one. */
    static final int COUNTED_OF_SHARD = 1_000;

    /** As many waiting events, blocked aggregates and quarantined events of a channel are counted, and due events of a shard. */
    static final int MOST = 10_000;

    /** The time and memory to plan a statement grow faster than its length. */
    private static final int PARTS_PER_STATEMENT = 20;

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
        Map<String, Count> counts = new TreeMap<>();
        channels.forEach(channel -> counts.put(channel, new Count()));
        Syntax syntax = schema.context(dataSource).syntax();
        List<BacklogPart> parts = survey(counts);
        for (int from = 0; from < parts.size(); from += PARTS_PER_STATEMENT) {
            List<BacklogPart> some = parts.subList(from, Math.min(parts.size(), from + PARTS_PER_STATEMENT));
            query(
                    row -> {
                        BacklogPart part = some.get(row.getInt(1));
                        requireNonNull(counts.get(part.channel())).add(part.kind(), syntax, row);
                    },
                    BacklogPart.query(syntax, some),
                    some.stream()
                            .flatMap(part -> Collections.nCopies(part.kind().parameters, part.channel()).stream())
                            .toArray());
        }
        counts.forEach((channel, count) -> standings.put(channel, count.standing()));
        return standings;
    }

    @Override
    public Optional<Duration> untilDue(Set<String> channels) {
        if (channels.isEmpty()) {
            return Optional.empty();
        }
        Map<String, Count> counts = new TreeMap<>();
        channels.forEach(channel -> counts.put(channel, new Count()));
        Syntax syntax = schema.context(dataSource).syntax();
        List<BacklogPart> parts = survey(counts).stream()
                .filter(part -> part.kind() == Kind.WAITING && !requireNonNull(counts.get(part.channel())).paused)
                .toList();
        List<Duration> times = new ArrayList<>();
        for (int from = 0; from < parts.size(); from += PARTS_PER_STATEMENT) {
            List<BacklogPart> some = parts.subList(from, Math.min(parts.size(), from + PARTS_PER_STATEMENT));
            query(
                    row -> {
                        Instant due = syntax.instant(row, 1);
                        if (due != null) {
                            times.add(Duration.between(requireNonNull(syntax.instant(row, 2)), due));
                        }
                    },
                    BacklogPart.firstDueQuery(syntax, some),
                    some.stream().map(BacklogPart::channel).toArray());
        }
        return times.stream().min(Duration::compareTo).map(time -> time.isNegative() ? Duration.ZERO : time);
    }

    /** Notes which channels are paused, and returns the parts that have rows. Those that are not registered may have some. */
    private List<BacklogPart> survey(Map<String, Count> counts) {
        List<BacklogPart> parts = new ArrayList<>();
        Set<Map.Entry<String, Integer>> registered = new HashSet<>();
        query(
                row -> {
                    String channel = row.getString(1);
                    int shard = row.getInt(2);
                    registered.add(Map.entry(channel, shard));
                    requireNonNull(counts.get(channel)).paused |= row.getBoolean(5);
                    if (row.getBoolean(3)) {
                        parts.add(new BacklogPart(firstKind(shard), channel, shard));
                    }
                    if (row.getBoolean(4)) {
                        parts.add(new BacklogPart(Kind.WAITING, channel, shard));
                    }
                },
                surveyQuery(counts.keySet()),
                Stream.concat(counts.keySet().stream(), counts.keySet().stream())
                        .toArray());
        for (String channel : counts.keySet()) {
            for (int shard = ScheduledEvents.SHARD; shard < shards; shard++) {
                if (!registered.contains(Map.entry(channel, shard))) {
                    parts.add(new BacklogPart(firstKind(shard), channel, shard));
                    parts.add(new BacklogPart(Kind.WAITING, channel, shard));
                }
            }
        }
        return parts;
    }

    /** The shard of scheduled events has no pending ones, so its row stands for what belongs to the whole channel. */
    private static Kind firstKind(int shard) {
        return shard == ScheduledEvents.SHARD ? Kind.FAILED : Kind.PENDING;
    }

    private String surveyQuery(Set<String> channels) {
        Syntax syntax = schema.dialect();
        ClaimReader reader = schema.dialect().newClaimReader();
        String ofChannel = "x.channel = c.channel";
        return "SELECT c.channel, " + ScheduledEvents.SHARD + ", "
                + syntax.asValue(
                        reader.anyRow(Index.BLOCKED, ofChannel) + " OR " + reader.anyRow(Index.QUARANTINE, ofChannel))
                + ", " + syntax.asValue(reader.anyRow(Index.DUE, ofChannel + " AND x.shard = " + ScheduledEvents.SHARD))
                + ", " + syntax.asValue("c.paused_since IS NOT NULL") + " FROM outbox_channel c"
                + Where.in("c.channel", channels).text() + " UNION ALL SELECT s.channel, s.shard, "
                + syntax.asValue(reader.anyRow(Index.EVENTS, ClaimReader.OF_SHARD)) + ", "
                + syntax.asValue(reader.anyRow(Index.DUE, ClaimReader.OF_SHARD)) + ", " + syntax.literal(false)
                + " FROM outbox_shard s" + Where.in("s.channel", channels).text();
    }

    /** Each statement takes its own connection, so that polls get their turn even in a pool of one. */
    private void query(Sql.RowHandler handler, String text, Object... parameters) {
        SqlContext context = schema.context();
        try (Connection connection = dataSource.getConnection()) {
            context.on(connection).forEach(handler, text, parameters);
        } catch (SQLException e) {
            throw new OutboxStoreException(
                    "The backlog could not be read (SQLState " + e.getSQLState() + "): " + e.getMessage(), e);
        }
    }

    /**
     * Channels of others whose events have waited for long. It may be that nobody publishes them any more, as when a channel
     * has got another name.
     */
    Set<String> deserted(Set<String> served) {
        Set<String> others = others(served);
        read(others).forEach((channel, standing) -> {
            if (standing.oldestAge().orElse(Duration.ZERO).compareTo(LONG) < 0) {
                others.remove(channel);
            }
        });
        return others;
    }

    /** The registered channels apart from these. */
    Set<String> others(Set<String> served) {
        Set<String> others = new TreeSet<>(channels());
        others.removeAll(served);
        return others;
    }

    @Override
    public Set<String> channels() {
        Set<String> registered = new TreeSet<>();
        query(row -> registered.add(row.getString(1)), "SELECT channel FROM outbox_channel");
        return registered;
    }

    /** Requests to reprocess share the channel of a consumer's copies, and do not count. */
    boolean hasQuarantinedCopies(String channel) {
        List<Integer> found = new ArrayList<>();
        query(
                row -> found.add(row.getInt(1)),
                "SELECT 1 FROM outbox_quarantine WHERE channel = ? AND format <> " + ReprocessRequest.FORMAT
                        + schema.dialect().limit(1),
                channel);
        return !found.isEmpty();
    }

    /** What is known of one channel so far. */
    private static final class Count {

        private long pending;
        private long waiting;
        private long blocked;
        private long quarantined;
        private boolean paused;
        private @Nullable Duration age;
        private @Nullable Duration retryAfterAge;

        void add(Kind kind, Syntax syntax, ResultSet row) throws SQLException {
            switch (kind) {
                case PENDING -> pending += pending(row.getLong(2), row.getLong(3), row.getLong(4), row.getLong(5));
                case WAITING -> {
                    pending += row.getLong(2);
                    waiting += row.getLong(3) + row.getLong(4);
                    retryAfterAge = older(retryAfterAge, syntax.instant(row, 8), syntax, row);
                }
                case FAILED -> {
                    blocked = row.getLong(2);
                    quarantined = row.getLong(3);
                }
            }
            age = older(age, kind == Kind.FAILED ? null : syntax.instant(row, 6), syntax, row);
        }

        private static @Nullable Duration older(
                @Nullable Duration known, @Nullable Instant since, Syntax syntax, ResultSet row) throws SQLException {
            if (since == null) {
                return known;
            }
            Duration found = Duration.between(since, requireNonNull(syntax.instant(row, 7)));
            // Nodes' clocks differ from the database's: a negative age is none.
            return Collections.max(List.of(found, known == null ? Duration.ZERO : known));
        }

        private static long pending(long counted, long from, long to, long last) {
            if (counted < COUNTED_OF_SHARD) {
                return counted;
            }
            return Math.round((double) counted * (last - from + 1) / (to - from + 1));
        }

        Standing standing() {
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
