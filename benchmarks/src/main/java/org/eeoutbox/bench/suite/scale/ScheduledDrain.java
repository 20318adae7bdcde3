package org.eeoutbox.bench.suite.scale;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;

/** Drains scheduled events that come due together, and an ordinary backlog of the same size. One round, since it is long. */
@NullMarked
final class ScheduledDrain {

    private static final int EVENTS = 1_000_000;
    private static final int WARM_UP_EVENTS = 100_000;
    private static final int AGGREGATES = 1_000;

    /** The manual states a quarter to a third as the product's limit. */
    private static final double MIN_RATIO = 0.2;

    private static final String CHANNEL = "orders";

    private final Postgres postgres;
    private final KafkaProducer<String, byte[]> producer;

    ScheduledDrain(Postgres postgres, KafkaProducer<String, byte[]> producer) {
        this.postgres = postgres;
        this.producer = producer;
    }

    /** Prints the table, and returns a sentence if the scheduled events are too slow. */
    List<String> measure() throws SQLException {
        System.out.println("| events | ordinary, events/s | due together, events/s | ratio |");
        System.out.println("|---|---|---|---|");
        ordinary(WARM_UP_EVENTS);
        scheduled(WARM_UP_EVENTS);
        double ordinary = ordinary(EVENTS);
        double scheduled = scheduled(EVENTS);
        double ratio = scheduled / ordinary;
        System.out.printf(Locale.ROOT, "| %,d | %,.0f | %,.0f | %.2f |%n", EVENTS, ordinary, scheduled, ratio);
        return ratio >= MIN_RATIO
                ? List.of()
                : List.of("Scheduled events drain at less than a fifth of the ordinary rate.");
    }

    private double ordinary(int events) throws SQLException {
        try (ScaleTables tables = new ScaleTables(postgres, "ordinary")) {
            tables.addPending(CHANNEL, events, AGGREGATES);
            tables.execute("VACUUM ANALYZE outbox_event");
            return drain(tables, events);
        }
    }

    private double scheduled(int events) throws SQLException {
        try (ScaleTables tables = new ScaleTables(postgres, "scheduled")) {
            tables.addScheduled(CHANNEL, events, AGGREGATES, "now()");
            return drain(tables, events);
        }
    }

    private double drain(ScaleTables tables, int events) throws SQLException {
        tables.execute("CHECKPOINT");
        return new Drain(tables.pool(), producer).of(events, Set.of(CHANNEL)).eventsPerSecond();
    }
}
