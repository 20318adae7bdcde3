package org.eeoutbox.bench.suite.interference;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.eeoutbox.bench.contenders.Contender;
import org.eeoutbox.bench.contenders.PayaraOutbox;
import org.eeoutbox.bench.contenders.Topic;
import org.eeoutbox.bench.contenders.Work;
import org.eeoutbox.bench.harness.Failures;
import org.eeoutbox.bench.harness.Rounds;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.bench.suite.drain.Drain;

/** What an application's transactions notice of a backlog that leaves from the same database. */
public final class Interference {

    public static final String SPEED = "transactions/s, ratio to none";
    public static final String P99 = "slowest 1 %, ratio to none";

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Map<Contender, Topic> contenders;
    private final Duration time;
    private final Failures failures;

    /** The application runs for {@code time} without a drain, and at most as long during one. */
    public Interference(Map<Contender, Topic> contenders, Duration time, Failures failures) {
        this.contenders = contenders;
        this.time = time;
        this.failures = failures;
    }

    /** Compares with the same contender that has nothing to do, in turn. */
    public void measure(Table table, Work work, int rounds) throws Exception {
        Map<Contender, Business> applications = new LinkedHashMap<>();
        for (Contender contender : contenders.keySet()) {
            Business business = new Business(contender.database().source());
            business.run(time.dividedBy(4));
            applications.put(contender, business);
        }
        Rounds.alternate(
                rounds,
                applications.keySet(),
                (contender, round) -> failures.alone(
                        contender.name(), () -> measure(table, contender, applications.get(contender), work)));
    }

    private void measure(Table table, Contender contender, Business business, Work work) throws Exception {
        Work share = contender.share(work);
        Topic topic = contenders.get(contender);
        contender.lay(share);
        Business.Pace alone = business.run(time);
        topic.begin();
        contender.go();
        try {
            topic.recordsPerSecond(1, PATIENCE);
            DrainWindow window = new DrainWindow(topic::arrived, share.events(), time, System::nanoTime);
            Business.Pace beside = business.runDuring(window::awaitEnd);
            table.add(contender.name(), Drain.RATE, window.perSecond());
            table.add(contender.name(), SPEED, beside.perSecond() / alone.perSecond());
            table.add(contender.name(), P99, beside.slowMillis() / alone.slowMillis());
            // Only EE Outbox can be stopped in the middle of a backlog.
            if (!(contender instanceof PayaraOutbox)) {
                topic.recordsPerSecond(share.events(), PATIENCE);
            }
        } finally {
            contender.halt();
            contender.cleanUp();
        }
    }
}
