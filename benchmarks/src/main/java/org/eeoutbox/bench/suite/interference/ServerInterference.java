package org.eeoutbox.bench.suite.interference;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Locale;
import org.eeoutbox.bench.contenders.PayaraOutbox;
import org.eeoutbox.bench.contenders.Topic;
import org.eeoutbox.bench.contenders.Work;
import org.eeoutbox.bench.harness.Rounds;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.bench.suite.drain.Drain;
import org.jspecify.annotations.NullMarked;

/** The effect of a draining backlog on business transactions that run in the relay's server and fire events. */
@NullMarked
public final class ServerInterference {

    private static final int THREADS = 8;
    private static final int ACCOUNTS = 10_000;
    private static final Duration WINDOW = Duration.ofSeconds(4);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** More would leave the JIT compiler little of two cores. */
    private static final int WARM_UP_THREADS = 2;

    /** Unmeasured load before each window, from which the throttle learns. */
    private static final Duration LEAD = Duration.ofSeconds(1);

    private final PayaraOutbox outbox;
    private final Topic topic;

    private record Sample(double transactionsPerSecond, double p99Millis, double publishedPerSecond) {}

    public ServerInterference(PayaraOutbox outbox, Topic topic) {
        this.outbox = outbox;
        this.topic = topic;
    }

    /** Creates the accounts and runs the load, with the relay running, until the server has compiled it. */
    public void prepare(Duration warmUp) throws SQLException, InterruptedException {
        outbox.database()
                .execute("CREATE TABLE customer_account (id integer PRIMARY KEY, balance bigint NOT NULL)"
                        + " WITH (fillfactor = 50); INSERT INTO customer_account SELECT i, 0 FROM generate_series(0, "
                        + (ACCOUNTS - 1) + ") i");
        outbox.lay(new Work(0, 1));
        outbox.go();
        startLoad(WARM_UP_THREADS);
        try {
            Thread.sleep(warmUp.toMillis());
        } finally {
            stopLoad();
        }
    }

    /** Adds one pair of windows per round. Their order alternates, so that a server still warming up favours neither. */
    public void measure(Table table, String row, Work work, int rounds) throws Exception {
        for (Rounds.Pair<Sample> round : Rounds.paired(rounds, this::withoutBacklog, () -> withBacklog(work))) {
            Sample alone = round.first();
            Sample beside = round.second();
            table.add(row, Drain.RATE, beside.publishedPerSecond());
            table.add(row, Interference.SPEED, beside.transactionsPerSecond() / alone.transactionsPerSecond());
            table.add(row, Interference.P99, beside.p99Millis() / alone.p99Millis());
            table.add(row, "arrivals, events/s", beside.transactionsPerSecond());
            System.err.printf(Locale.ROOT, "  %s: %s without a backlog, %s with%n", row, text(alone), text(beside));
        }
    }

    private Sample withoutBacklog() throws SQLException, InterruptedException {
        outbox.lay(new Work(0, 1));
        outbox.go();
        return sample(Long.MAX_VALUE);
    }

    private Sample withBacklog(Work work) throws SQLException, InterruptedException {
        outbox.lay(work);
        return sample(work.events());
    }

    private Sample sample(long backlog) throws SQLException, InterruptedException {
        topic.begin();
        startLoad(THREADS);
        try {
            Thread.sleep(LEAD.toMillis());
            outbox.go();
            topic.recordsPerSecond(1, TIMEOUT);
            outbox.get("load/window");
            DrainWindow window = new DrainWindow(topic::arrived, backlog, WINDOW, System::nanoTime);
            window.awaitEnd();
            String result = outbox.get("load/window");
            int blank = result.indexOf(' ');
            return new Sample(
                    Double.parseDouble(result.substring(0, blank)),
                    Double.parseDouble(result.substring(blank + 1)),
                    window.perSecond());
        } finally {
            stopLoad();
        }
    }

    private void startLoad(int threads) {
        outbox.get("load/start?threads=" + threads + "&accounts=" + ACCOUNTS);
    }

    /** Also discards the rest of the backlog. */
    private void stopLoad() throws SQLException {
        outbox.get("load/stop");
        outbox.clear();
    }

    private static String text(Sample sample) {
        return String.format(Locale.ROOT, "%,.0f/s at p99 %.1f ms", sample.transactionsPerSecond(), sample.p99Millis());
    }
}
