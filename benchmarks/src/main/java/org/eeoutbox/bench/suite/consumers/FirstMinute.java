package org.eeoutbox.bench.suite.consumers;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eeoutbox.bench.contenders.Lab;
import org.eeoutbox.bench.contenders.PayaraOutbox;
import org.eeoutbox.bench.contenders.Peer;
import org.eeoutbox.bench.contenders.Work;
import org.eeoutbox.bench.harness.Processors;
import org.eeoutbox.bench.harness.Progress;
import org.eeoutbox.bench.harness.Rounds;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.bench.suite.drain.Drain;
import org.jspecify.annotations.NullMarked;

/** Local delivery and Spring Modulith's listeners without a warm-up. Each gets a new JVM and database in every round. */
@NullMarked
final class FirstMinute {

    /** Its name in {@code --tables}. */
    static final String TABLE = "first-minute";

    private static final String CONNECTOR = ".connector";

    private final Lab lab;
    private final Map<String, String> configuration;
    private final Work work;
    private final Duration time;
    private final Table table;

    /** Disables the configuration's Kafka channels, which Modulith's application does not have. */
    FirstMinute(Lab lab, Map<String, String> configuration, Work work, Duration time) {
        this.lab = lab;
        this.configuration = new HashMap<>(configuration);
        for (String key : configuration.keySet()) {
            if (key.endsWith(CONNECTOR)) {
                this.configuration.put(key.replace(CONNECTOR, ".enabled"), "false");
            }
        }
        this.work = work;
        this.time = time;
        this.table = new Table(
                "The first %d s after a deployment, with backlogs of %s".formatted(time.toSeconds(), work), "consumer");
    }

    /** Runs the two in alternating order, and returns their figures and the ratio in Markdown. */
    String measure(int rounds) throws Exception {
        Rounds.alternate(rounds, List.of(Variant.LOCAL, Variant.MODULITH), (variant, round) -> {
            Progress.say("Measuring the first minute of " + variant.row());
            if (variant == Variant.LOCAL) {
                outbox(round);
            } else {
                modulith(round);
            }
        });
        return table.markdown() + "\n" + Target.HEADING + "\n" + Target.FIRST_MINUTE.markdown(table) + "\n";
    }

    private void outbox(int round) throws SQLException, InterruptedException {
        try (PayaraOutbox server = lab.configured("new_outbox_" + round, configuration)) {
            server.awaitReady();
            drain(MeasuredConsumer.local(server, Variant.LOCAL));
        }
    }

    private void modulith(int round) throws SQLException, InterruptedException, IOException {
        try (Peer peer = lab.peer(Consumers.MODULITH, "new_modulith_" + round)) {
            peer.awaitReady();
            drain(MeasuredConsumer.modulith(peer));
        }
    }

    /** The last backlog runs to its end, so that its effects can be checked. */
    private void drain(MeasuredConsumer consumer) throws SQLException, InterruptedException {
        String row = consumer.name();
        Table backlogs = new Table("Each backlog", "consumer");
        long deadline = System.nanoTime() + time.toNanos();
        do {
            consumer.measureRate(backlogs, work, lab.broker());
        } while (System.nanoTime() - deadline < 0);
        List<Double> rates = backlogs.cell(row, Drain.RATE);
        double seconds =
                rates.stream().mapToDouble(rate -> work.events() / rate).sum();
        double events = (double) rates.size() * work.events();
        table.add(row, Drain.RATE, events / seconds);
        table.add(row, "events", events);
        for (String column : Processors.DATABASE_AND_RELAY) {
            double sum = backlogs.cell(row, column).stream()
                    .mapToDouble(Double::doubleValue)
                    .sum();
            table.add(row, column, sum / rates.size());
        }
    }
}
