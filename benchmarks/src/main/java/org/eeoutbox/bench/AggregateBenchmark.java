package org.eeoutbox.bench;

import static org.eeoutbox.bench.HistoryBenchmark.medianMillis;
import static org.eeoutbox.bench.HistoryBenchmark.print;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.ConsumerView;
import org.jspecify.annotations.NullMarked;

/** Compares the view of an aggregate with its timeline, on large tables. Arguments: rounds, history rows. */
@NullMarked
public final class AggregateBenchmark {

    private static final int CALLS = 100;
    private static final int PAGE = 50;
    private static final double TARGET = 3;
    private static final String TIMELINE = "timeline, first " + PAGE;
    private static final String VIEW = "view, newest " + PAGE;

    private AggregateBenchmark() {}

    public static void main(String[] args) throws SQLException {
        int rounds = Integer.parseInt(args[0]);
        int rows = Integer.parseInt(args[1]);
        Map<String, List<Double>> millis;
        try (Postgres server = Postgres.builder()
                        .config("shared_buffers", "1GB")
                        .config("max_wal_size", "4GB")
                        .config("autovacuum", "off")
                        .start();
                HistoryTables tables = new HistoryTables(server, "large")) {
            tables.fill(rows);
            tables.fillConsumers();
            print(
                    "%,d rows each of history and inbox; %d events per aggregate, two consumers, random keys.%n",
                    rows, HistoryTables.EVENTS_PER_AGGREGATE);
            millis = measure(tables, rounds);
        }
        List<Double> timeline = Objects.requireNonNull(millis.get(TIMELINE));
        print("| p50 of | ms | ratio to the timeline |%n|---|---|---|");
        boolean missed = false;
        for (Map.Entry<String, List<Double>> read : millis.entrySet()) {
            List<Double> ratios = IntStream.range(0, rounds)
                    .mapToObj(round -> read.getValue().get(round) / timeline.get(round))
                    .toList();
            print("| %s | %.1f | %s |", read.getKey(), Spread.median(read.getValue()), Spread.of(ratios));
            missed |= read.getKey().equals(VIEW) && Spread.median(ratios) > TARGET;
        }
        if (missed) {
            print("%nThe view takes over %.0f times as long as the timeline.", TARGET);
            System.exit(1);
        }
    }

    /** The first round is a warm-up. */
    private static Map<String, List<Double>> measure(HistoryTables tables, int rounds) {
        Map<String, Predicate<HistoryTables>> reads = new LinkedHashMap<>();
        reads.put(
                TIMELINE,
                in -> in.inspection()
                                .timeline(in.anyAggregate(), PAGE, Optional.empty())
                                .events()
                                .items()
                                .size()
                        == PAGE);
        reads.put(VIEW, AggregateBenchmark::view);
        reads.put(
                "search for an aggregate's id",
                in -> in.inspection()
                                .search(in.anyAggregate().id(), Optional.empty())
                                .aggregates()
                                .size()
                        == 1);
        reads.put(
                "search for an event's id",
                in -> in.inspection()
                                .search(in.anyId().toString(), Optional.empty())
                                .events()
                                .size()
                        == 1);
        Map<String, List<Double>> millis = new LinkedHashMap<>();
        for (int round = 0; round <= rounds; round++) {
            for (Map.Entry<String, Predicate<HistoryTables>> read : reads.entrySet()) {
                double median = medianMillis(tables, read.getValue(), CALLS);
                if (round > 0) {
                    millis.computeIfAbsent(read.getKey(), name -> new ArrayList<>())
                            .add(median);
                }
            }
        }
        return millis;
    }

    /** Of the page's hundred outcomes, only that of a quarantined copy is not processed. */
    private static boolean view(HistoryTables tables) {
        long processed =
                tables
                        .inspection()
                        .aggregate(
                                AggregateRef.of("order", tables.anyAggregate().id()), PAGE)
                        .events()
                        .stream()
                        .flatMap(event -> event.consumers().stream())
                        .filter(consumer -> consumer.state() == ConsumerView.State.PROCESSED)
                        .count();
        return processed >= 2 * PAGE - 1;
    }
}
