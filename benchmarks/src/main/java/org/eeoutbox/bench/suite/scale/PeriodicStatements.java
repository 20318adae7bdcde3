package org.eeoutbox.bench.suite.scale;

import static java.util.Objects.requireNonNull;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.eeoutbox.bench.harness.Rounds;
import org.eeoutbox.bench.harness.Spread;
import org.eeoutbox.jpa.retention.Retention;
import org.eeoutbox.jpa.retention.RetentionPeriods;
import org.eeoutbox.jpa.store.backlog.JdbcBacklog;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.spi.Backlog;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;

/** Times what a node asks the database periodically, at a usual size and at ten times that. No event can be published. */
@NullMarked
final class PeriodicStatements {

    private static final int GROWTH = 10;
    private static final int MAX_RATIO = 12;
    private static final int AGGREGATES = 1_000;
    private static final String CHANNEL = "orders";
    private static final String PARKED = "orders@billing";
    private static final Duration ROUND = Duration.ofMillis(200);
    private static final Duration WARM_UP = Duration.ofMillis(500);
    private static final OutboxStore.Limits LIMITS = new OutboxStore.Limits(500, 8 << 20, Duration.ofSeconds(30));

    private interface Filling {
        /** Returns the channels that the node serves. */
        Set<String> fill(ScaleTables tables, int size) throws SQLException;
    }

    private record Subject(String name, int usual, Filling filling) {}

    private static final List<Subject> SUBJECTS = List.of(
            new Subject(
                    "channels",
                    50,
                    (tables, size) -> IntStream.range(0, size)
                            .mapToObj(number -> "channel-" + number)
                            .collect(Collectors.toSet())),
            new Subject("scheduled events", 100_000, (tables, size) -> {
                tables.addScheduled(CHANNEL, size, size, "now() + interval '1 day'");
                return Set.of(CHANNEL);
            }),
            new Subject("blocked aggregates", 10_000, (tables, size) -> {
                tables.addBlocked(CHANNEL, size, size);
                return Set.of(CHANNEL);
            }),
            new Subject("parked events", 50_000, (tables, size) -> {
                tables.addBlocked(PARKED, size, AGGREGATES);
                return Set.of(CHANNEL, PARKED);
            }));

    private PeriodicStatements() {}

    /** Prints the table, and returns a sentence for each statement that grows faster than its subject. */
    static List<String> measure(Postgres postgres, int rounds) throws Exception {
        List<String> complaints = new ArrayList<>();
        printHeader();
        for (Subject subject : SUBJECTS) {
            try (ScaleTables usual = new ScaleTables(postgres, "usual");
                    ScaleTables large = new ScaleTables(postgres, "large")) {
                String size = String.format(Locale.ROOT, "%,d %s", subject.usual(), subject.name());
                Map<String, Runnable> few = statements(usual, subject.filling().fill(usual, subject.usual()));
                Map<String, Runnable> many = statements(large, subject.filling().fill(large, GROWTH * subject.usual()));
                for (Map.Entry<String, Runnable> each : many.entrySet()) {
                    String name = each.getKey();
                    if (compare(size + " | " + name, requireNonNull(few.get(name)), each.getValue(), rounds)
                            > MAX_RATIO) {
                        complaints.add("At ten times " + size + ", '" + name + "' takes over " + MAX_RATIO
                                + " times as long.");
                    }
                }
            }
        }
        return complaints;
    }

    private static Map<String, Runnable> statements(ScaleTables tables, Set<String> channels) throws SQLException {
        OutboxStore store = new JdbcOutboxStore(tables.pool(), tables.schema(), Drain.SHARDS, true);
        store.open(channels);
        tables.execute("ANALYZE outbox_channel, outbox_shard");
        // A relay remembers each shard that it has claimed, and its polls pay for that.
        for (String channel : channels) {
            for (int shard = 0; shard < Drain.SHARDS; shard++) {
                claim(store, new ShardId(channel, shard));
            }
        }
        ShardId last = new ShardId(Collections.max(channels), 0);
        Backlog backlog = new JdbcBacklog(tables.pool(), tables.schema(), Drain.SHARDS);
        Duration day = Duration.ofDays(1);
        Retention retention = new Retention(
                tables.pool(), tables.schema(), new RetentionPeriods(day, day, day), List.of(), System::nanoTime);
        Map<String, Runnable> statements = new LinkedHashMap<>();
        statements.put("poll", () -> {
            if (!store.pending(channels).isEmpty()) {
                throw new IllegalStateException("A poll has found work, although no event can be published.");
            }
        });
        statements.put("claim", () -> claim(store, last));
        statements.put("gauges", () -> backlog.read(channels));
        statements.put("retention", retention::run);
        return statements;
    }

    private static void claim(OutboxStore store, ShardId shard) {
        store.claim(shard, LIMITS).orElseThrow().close();
    }

    static void printHeader() {
        System.out.println("| size | statement | ms | at ten times the size, ms | ratio |");
        System.out.println("|---|---|---|---|---|");
    }

    /** Prints a row, and returns the median of the rounds' ratios. */
    static double compare(String row, Runnable usual, Runnable large, int rounds) throws Exception {
        medianMillis(usual, WARM_UP);
        medianMillis(large, WARM_UP);
        List<Double> few = new ArrayList<>();
        List<Double> many = new ArrayList<>();
        List<Double> ratios = new ArrayList<>();
        for (Rounds.Pair<Double> round :
                Rounds.paired(rounds, () -> medianMillis(usual, ROUND), () -> medianMillis(large, ROUND))) {
            few.add(round.first());
            many.add(round.second());
            ratios.add(round.second() / round.first());
        }
        System.out.printf(
                Locale.ROOT,
                "| %s | %.2f | %.2f | %s |%n",
                row,
                Spread.median(few),
                Spread.median(many),
                Spread.of(ratios));
        return Spread.median(ratios);
    }

    private static double medianMillis(Runnable statement, Duration period) {
        List<Double> millis = new ArrayList<>();
        long until = System.nanoTime() + period.toNanos();
        do {
            long begin = System.nanoTime();
            statement.run();
            millis.add((System.nanoTime() - begin) / 1e6);
        } while (System.nanoTime() - until < 0);
        return Spread.median(millis);
    }
}
