package org.eeoutbox.bench.suite.latency;

import java.util.Map;
import org.eeoutbox.bench.contenders.Topic;
import org.eeoutbox.bench.contenders.Traffic;
import org.eeoutbox.bench.contenders.Work;
import org.eeoutbox.bench.contenders.Writing;
import org.eeoutbox.bench.harness.Failures;
import org.eeoutbox.bench.harness.Rounds;
import org.eeoutbox.bench.harness.Table;

/** How long an event takes from its commit to a consumer. */
public final class Latency {

    public static final String MEDIAN = "p50, ms";
    public static final String P99 = "p99, ms";

    private final Map<Writing, Topic> contenders;
    private final Traffic traffic;
    private final Failures failures;

    public Latency(Map<Writing, Topic> contenders, Traffic traffic, Failures failures) {
        this.contenders = contenders;
        this.traffic = traffic;
        this.failures = failures;
    }

    public void measure(Table table, Traffic.Phase phase, int rounds) throws InterruptedException {
        Rounds.alternate(
                rounds,
                contenders.keySet(),
                (contender, round) -> failures.alone(
                        contender.name(), () -> measure(table, contender, contenders.get(contender), phase)));
    }

    private void measure(Table table, Writing contender, Topic topic, Traffic.Phase phase) throws Exception {
        contender.lay(new Work(0, 1));
        contender.go();
        try {
            double[] millis = traffic.send(contender, topic, phase).millis(0, phase.events());
            table.add(contender.name(), MEDIAN, millis[millis.length / 2]);
            table.add(contender.name(), P99, millis[millis.length * 99 / 100]);
            table.add(contender.name(), "most, ms", millis[millis.length - 1]);
        } finally {
            contender.halt();
        }
    }
}
