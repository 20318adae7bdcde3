package org.eeoutbox.bench.suite.consumers;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.eeoutbox.bench.cli.Checkout;
import org.eeoutbox.bench.contenders.Lab;
import org.eeoutbox.bench.contenders.PayaraOutbox;
import org.eeoutbox.bench.contenders.Topic;
import org.eeoutbox.bench.harness.Rounds;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.bench.suite.drain.Drain;
import org.jspecify.annotations.NullMarked;

/** The rate at which an application's events reach Kafka: straight, through a forwarding consumer, and through an observer. */
@NullMarked
record Export(Lab lab, int events) {

    /** Its name in {@code --tables}. */
    static final String TABLE = "export";

    static final String WAR = Checkout.APP + "/target/bench-export.war";

    private static final List<String> WAYS = List.of("straight", "consumer", "observer");
    private static final int WARM_UP_ROUNDS = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** Returns the table in Markdown. */
    String measure(int rounds) throws Exception {
        Map<String, String> configuration = Map.of(
                "mp.messaging.outgoing.sales.connector",
                "outbox-kafka",
                "mp.messaging.outgoing.sales.bootstrap.servers",
                lab.bootstrapServers());
        Table table = new Table("From the application's transactions to Kafka, on the defaults", "way");
        try (Topic topic = new Topic(lab.kafka(), "sales");
                PayaraOutbox server =
                        lab.server(TABLE, lab.site().war().resolveSibling("bench-export.war"), configuration)) {
            server.awaitReady();
            Rounds.alternate(WARM_UP_ROUNDS, WAYS, (way, _) -> rate(server, topic, way));
            Rounds.alternate(rounds, WAYS, (way, _) -> table.add(way, Drain.RATE, rate(server, topic, way)));
        }
        table.addRatios(WAYS.getFirst(), Drain.RATE);
        return table.markdown(List.of(Drain.RATE, "ratio"));
    }

    private double rate(PayaraOutbox server, Topic topic, String way) throws SQLException, InterruptedException {
        topic.begin();
        CompletableFuture<String> firing =
                CompletableFuture.supplyAsync(() -> server.get("fire?way=" + way + "&events=" + events));
        double rate = topic.recordsPerSecond(events, PATIENCE);
        firing.join();
        if (topic.outOfOrder(events, PATIENCE) > 0 || topic.arrived() != events) {
            throw new IllegalStateException("The way '" + way + "' has repeated or reordered events.");
        }
        while (!server.database().text("SELECT " + LocalFeed.UNSETTLED).equals("0")) {
            Thread.sleep(100);
        }
        System.err.printf("  %s: %.0f/s%n", way, rate);
        return rate;
    }
}
