package org.eeoutbox.bench.suite.brokers;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.sql.Connection;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import org.eeoutbox.bench.contenders.BatchedLoop;
import org.eeoutbox.bench.harness.Rounds;
import org.eeoutbox.bench.harness.Spread;
import org.eeoutbox.lab.Postgres;

/** Measures a connector's drain speed against a {@link BatchedLoop}, then the heap while the broker is down. */
record BrokerBenchmark(Backlog backlog, Broker broker, Application application, int events) {

    /** The relay's default. */
    static final int BATCH = 1_000;

    private static final int WARM_UP_ROUNDS = 2;
    private static final int OUTAGE_SAMPLES = 7;

    static void measure(List<String> brokers, int rounds, int events) throws Exception {
        System.out.printf(
                Locale.ROOT,
                "%,d events of 1 KB, %,d aggregates, %d rounds; PostgreSQL, relay in Weld SE.%n"
                        + "During the outage, the backlog grows by as many events before each heap sample.%n%n",
                events,
                Backlog.AGGREGATES,
                rounds);
        System.out.println("| broker | relay, events/s | loop, events/s | ratio (range) | outage: heap after GC, MB |");
        System.out.println("|---|---|---|---|---|");
        try (Postgres postgres = Postgres.builder().fsync(true).start();
                Backlog backlog = new Backlog(postgres)) {
            for (String name : brokers) {
                try (Broker broker = start(name);
                        Application application = new Application(backlog.store(), broker.channelAttributes())) {
                    new BrokerBenchmark(backlog, broker, application, events).run(name, rounds);
                }
            }
        }
    }

    private static Broker start(String name) throws Exception {
        return switch (name) {
            case "jms" -> new Artemis();
            case "rabbitmq" -> new RabbitMq();
            default -> throw new IllegalArgumentException("The broker must be jms or rabbitmq, not '" + name + "'");
        };
    }

    private void run(String name, int rounds) throws Exception {
        List<Rounds.Pair<Double>> all = Rounds.paired(
                WARM_UP_ROUNDS + rounds,
                () -> eventsPerSecond(() -> application.drain(events)),
                () -> eventsPerSecond(this::drainByHand));
        List<Rounds.Pair<Double>> measured = all.subList(WARM_UP_ROUNDS, all.size());
        System.out.printf(
                Locale.ROOT,
                "| %s | %,.0f | %,.0f | %s | %s |%n",
                name,
                Spread.median(measured.stream().map(Rounds.Pair::first).toList()),
                Spread.median(measured.stream().map(Rounds.Pair::second).toList()),
                Spread.of(measured.stream()
                        .map(round -> round.first() / round.second())
                        .toList()),
                heapDuringOutage());
    }

    /** Publishes the backlog and returns the nanoseconds it took. */
    private long drainByHand() throws Exception {
        long begin = System.nanoTime();
        try (Connection connection = backlog.connect();
                BatchedLoop loop =
                        new BatchedLoop(connection, BatchedLoop.Mode.DELETE, Backlog.CHANNEL, Broker.COLUMNS, BATCH)) {
            int shard = 0;
            while (shard < Backlog.SHARDS) {
                if (!loop.publishBatch(shard, broker)) {
                    shard++;
                }
            }
        }
        return System.nanoTime() - begin;
    }

    private double eventsPerSecond(Callable<Long> drain) throws Exception {
        backlog.reset(events);
        long nanos = drain.call();
        verify("messages at the broker", events, broker.purge());
        verify("pending events after the drain", 0, backlog.pending());
        return events * 1e9 / nanos;
    }

    private String heapDuringOutage() throws Exception {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        StringJoiner samples = new StringJoiner(", ");
        backlog.reset(0);
        try (Application.RunningRelay relay = application.startRelay()) {
            broker.kill();
            for (int i = 0; i < OUTAGE_SAMPLES; i++) {
                backlog.append(events);
                relay.awaitFailedAttempt();
                memory.gc();
                samples.add(String.format(
                        Locale.ROOT, "%.1f", memory.getHeapMemoryUsage().getUsed() / 1e6));
            }
        }
        verify("pending events after the outage", (long) OUTAGE_SAMPLES * events, backlog.pending());
        return samples.toString();
    }

    private static void verify(String what, long expected, long actual) {
        if (actual != expected) {
            throw new IllegalStateException("Expected " + expected + " " + what + ", but found " + actual);
        }
    }
}
