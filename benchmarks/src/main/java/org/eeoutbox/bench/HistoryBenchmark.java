package org.eeoutbox.bench;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;

/** Measures how look-ups grow with history, and what their indexes cost the drain. Arguments: rounds, history rows. */
@NullMarked
public final class HistoryBenchmark {

    private static final int CALLS = 100;
    private static final int SCANS = 9;
    private static final int PAGE = 50;

    private HistoryBenchmark() {}

    public static void main(String[] args) throws SQLException {
        int rounds = Integer.parseInt(args[0]);
        int rows = Integer.parseInt(args[1]);
        try (Postgres server = Postgres.builder()
                .config("shared_buffers", "1GB")
                .config("max_wal_size", "4GB")
                .config("autovacuum", "off")
                // Only the time of client backends is counted.
                .config("max_parallel_maintenance_workers", "0")
                .start()) {
            drain(server, rounds, rows / 100);
            lookUps(server, rounds, rows);
        }
    }

    private static void drain(Postgres server, int rounds, int events) throws SQLException {
        print(
                "Database CPU to claim and settle %,d events of 1 KB, without a broker; %d paired rounds.%n",
                events, rounds);
        print("| aggregates | without indexes, us/event | with indexes, us/event | difference |%n|---|---|---|---|");
        for (int aggregates : List.of(events / 50, events)) {
            try (HistoryTables plain = new HistoryTables(server, "plain");
                    HistoryTables indexed = new HistoryTables(server, "indexed")) {
                plain.dropIndexes();
                Pairs cost = Pairs.measure(rounds, plain, indexed, tables -> tables.drainMicros(events, aggregates));
                print("| %,d | %s |", aggregates, cost.cells((without, with) -> with - without));
            }
        }
    }

    private static void lookUps(Postgres server, int rounds, int rows) throws SQLException {
        try (HistoryTables small = new HistoryTables(server, "small");
                HistoryTables large = new HistoryTables(server, "large")) {
            small.fill(rows / 100);
            large.fill(rows);
            print(
                    "%nRandom keys, no time window. History has 100-byte payloads, %d partitions and %d events per aggregate.%n",
                    HistoryTables.PARTITIONS, HistoryTables.EVENTS_PER_AGGREGATE);
            double scan = medianMillis(large, HistoryTables::scan, SCANS);
            print(
                    "The open partition has %,d of the %,d rows. A scan of all takes %.0f ms.%n",
                    large.openRows(), rows, scan);
            print(
                    "| p50 of | %,d rows, ms | %,d rows, ms | ratio | a scan takes longer by |%n|---|---|---|---|---|",
                    rows / 100, rows);
            Map<String, Predicate<HistoryTables>> reads = new LinkedHashMap<>();
            reads.put(
                    "overview",
                    tables -> tables.inspection()
                            .overview()
                            .channels()
                            .get(0)
                            .oldest()
                            .isPresent());
            reads.put(
                    "event by id",
                    tables -> tables.operations().show(tables.anyId()).isPresent());
            reads.put(
                    "timeline, first " + PAGE,
                    tables -> tables.inspection()
                            .timeline(tables.anyAggregate(), PAGE, Optional.empty())
                            .events()
                            .next()
                            .isPresent());
            for (var read : reads.entrySet()) {
                Pairs time =
                        Pairs.measure(rounds, small, large, tables -> medianMillis(tables, read.getValue(), CALLS));
                print(
                        "| %s | %s | %.0f |",
                        read.getKey(), time.cells((few, many) -> many / few), scan / Spread.median(time.second()));
            }
        }
    }

    static double medianMillis(HistoryTables tables, Predicate<HistoryTables> read, int calls) {
        List<Double> millis = new ArrayList<>();
        for (int call = 0; call < calls; call++) {
            long start = System.nanoTime();
            if (!read.test(tables)) {
                throw new IllegalStateException("A look-up missed its rows.");
            }
            millis.add((System.nanoTime() - start) / 1e6);
        }
        return Spread.median(millis);
    }

    static void print(String format, Object... values) {
        System.out.printf(Locale.ROOT, format + "%n", values);
    }

    private interface Measurement {
        double of(HistoryTables tables) throws SQLException;
    }

    private record Pairs(List<Double> first, List<Double> second) {

        /** Alternates which side goes first, and drops one round as warm-up. */
        static Pairs measure(int rounds, HistoryTables a, HistoryTables b, Measurement measurement)
                throws SQLException {
            List<Double> first = new ArrayList<>();
            List<Double> second = new ArrayList<>();
            for (int round = 0; round <= rounds; round++) {
                if (round % 2 == 0) {
                    first.add(measurement.of(a));
                    second.add(measurement.of(b));
                } else {
                    second.add(measurement.of(b));
                    first.add(measurement.of(a));
                }
            }
            return new Pairs(first.subList(1, rounds + 1), second.subList(1, rounds + 1));
        }

        String cells(DoubleBinaryOperator comparison) {
            List<Double> compared = IntStream.range(0, first.size())
                    .mapToObj(round -> comparison.applyAsDouble(first.get(round), second.get(round)))
                    .toList();
            return String.format(
                    Locale.ROOT, "%.2f | %.2f | %s", Spread.median(first), Spread.median(second), Spread.of(compared));
        }
    }
}
