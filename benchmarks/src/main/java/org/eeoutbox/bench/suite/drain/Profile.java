package org.eeoutbox.bench.suite.drain;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eeoutbox.bench.contenders.PayaraOutbox;
import org.eeoutbox.bench.contenders.Statistics;
import org.eeoutbox.bench.contenders.Topic;
import org.eeoutbox.bench.contenders.Work;
import org.eeoutbox.bench.harness.Processors;
import org.eeoutbox.bench.harness.Table;

/** Where the time of a backlog goes: the threads of the relay's server, and the database's statements. */
public final class Profile {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Less than this is told together, in µs for each event. */
    private static final double LITTLE = 0.5;

    /** The threads of the relay's server, by the beginning of their names, which are cut off after 15 characters. */
    private static final Map<String, String> THREADS = Map.of(
            "C1 ", "compiler",
            "C2 ", "compiler",
            "concurrent/", "relay",
            "smallrye-kafka-", "connector",
            "kafka-producer-", "Kafka's producer",
            "GC ", "garbage collector",
            "G1 ", "garbage collector");

    private final PayaraOutbox outbox;
    private final Topic topic;
    private final Statistics statistics;

    public Profile(PayaraOutbox outbox, Topic topic) throws SQLException {
        this.outbox = outbox;
        this.topic = topic;
        statistics = outbox.database().statistics();
    }

    /** Adds a row for each group of threads and each statement that takes a noticeable part. */
    public void measure(Table table, Work work) throws SQLException, IOException {
        outbox.lay(work);
        topic.begin();
        statistics.reset();
        Map<String, Duration> before = threads();
        outbox.go();
        topic.recordsPerSecond(work.events(), PATIENCE);
        Map<String, Double> used = new TreeMap<>();
        threads()
                .forEach((group, now) -> used.put(
                        "server: " + group,
                        now.minus(before.getOrDefault(group, Duration.ZERO)).toNanos() / 1_000.0));
        statistics.micros().forEach((statement, time) -> used.put("database: " + statement, time));
        double others = 0;
        for (Map.Entry<String, Double> part : used.entrySet()) {
            double each = part.getValue() / work.events();
            if (each < LITTLE) {
                others += each;
            } else {
                table.add(part.getKey(), outbox.name(), each);
            }
        }
        table.add("others", outbox.name(), others);
        outbox.cleanUp();
    }

    private Map<String, Duration> threads() throws IOException {
        Map<String, Duration> used = new TreeMap<>();
        try (Stream<Path> tasks = Files.list(Path.of("/proc/" + outbox.pid() + "/task"))) {
            for (Path task : tasks.toList()) {
                String name = Files.readString(task.resolve("comm")).strip();
                String group = THREADS.keySet().stream()
                        .filter(name::startsWith)
                        .map(THREADS::get)
                        .findAny()
                        .orElse("other threads");
                used.merge(group, Processors.used(task.resolve("stat")), Duration::plus);
            }
        }
        return used;
    }
}
