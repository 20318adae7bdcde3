package org.eeoutbox.bench.suite.compare;

import java.util.Locale;
import java.util.stream.IntStream;
import org.eeoutbox.bench.contenders.Journeys;
import org.eeoutbox.bench.contenders.Topic;
import org.eeoutbox.bench.contenders.Traffic;
import org.eeoutbox.bench.contenders.Traffic.Phase;
import org.eeoutbox.bench.contenders.Work;
import org.eeoutbox.bench.contenders.Writing;
import org.eeoutbox.bench.harness.Table;

/** The highest steady rate at which events arrive soon, and what becomes of a contender that gets a fifth more. */
final class Overload {

    static final String SUSTAINED = "sustained, events/s";
    static final String KEPT = "throughput in overload, ratio to before";
    static final String BACK = "latency is back after, s";

    /** The other tables have one event per transaction, so they leave the code for ten uncompiled. */
    static final int WARM_UP_EVENTS = 60_000;

    /** For a server that has just started. */
    static final int COLD_WARM_UP_EVENTS = 240_000;

    private static final int WARM_UP_RATE = 4_000;
    private static final double SOON_MILLIS = 250;
    private static final double WRITTEN = 0.95;
    private static final double OVERLOAD = 1.2;
    private static final int FIRST_RATE = 1_000;
    private static final int TRIES = 2;

    /** One event in each would reach the rate at which the disk commits before a relay has much to do. */
    private static final int TOGETHER = 10;

    /** With ten in each, writers may need more of the processors than is left for a fifth more events. */
    private static final int TOGETHER_IN_OVERLOAD = 50;

    private final Traffic traffic;
    private final Plan.Stress stress;

    Overload(Traffic traffic, Plan.Stress stress) {
        this.traffic = traffic;
        this.stress = stress;
    }

    void measure(Table table, Writing contender, Topic topic, int warmUpEvents) throws Exception {
        contender.lay(new Work(0, 1));
        contender.go();
        try {
            int events = contender.share(new Work(warmUpEvents, 1)).events();
            traffic.send(contender, topic, new Phase(WARM_UP_RATE, Math.max(1, events / WARM_UP_RATE), TOGETHER));
            int rate = sustained(contender, topic);
            table.add(contender.name(), SUSTAINED, rate);
            if (rate > 0) {
                overload(table, contender, topic, rate);
            }
        } finally {
            contender.halt();
        }
    }

    /** Doubles the rate until it is too high, and then halves the doubt; 0 if every rate is too high. */
    private int sustained(Writing contender, Topic topic) throws InterruptedException {
        int held = 0;
        int missed = 0;
        int rate = FIRST_RATE;
        for (int step = 0; step < stress.steps(); step++) {
            if (holds(contender, topic, new Phase(rate, stress.stepSeconds(), TOGETHER))) {
                held = rate;
            } else {
                missed = rate;
            }
            rate = missed == 0 ? 2 * held : (held + missed) / 2;
        }
        return held;
    }

    /** A single pause of anything on the machine is no limit of the contender, so a rate has another try. */
    private boolean holds(Writing contender, Topic topic, Phase phase) throws InterruptedException {
        boolean held = false;
        for (int i = 0; i < TRIES && !held; i++) {
            Journeys journeys = traffic.send(contender, topic, phase);
            double written = journeys.commitsPerSecond(0, phase.events());
            double p99 = journeys.p99(0, phase.events());
            System.err.printf(
                    Locale.ROOT,
                    "  %s at %,d/s: %,.0f/s written, p99 %,.0f ms; by tenths of the step %s%n",
                    contender.name(),
                    phase.perSecond(),
                    written,
                    p99,
                    IntStream.range(0, 10)
                            .mapToObj(tenth -> Math.round(
                                    journeys.p99(tenth * phase.events() / 10, (tenth + 1) * phase.events() / 10)))
                            .toList());
            // If the writer is too slow, nobody can tell what the relay would have done.
            held = written >= WRITTEN * phase.perSecond() && p99 <= SOON_MILLIS;
        }
        return held;
    }

    private void overload(Table table, Writing contender, Topic topic, int rate) throws InterruptedException {
        Phase before = new Phase(rate, stress.stepSeconds(), TOGETHER);
        Phase during = new Phase((int) (OVERLOAD * rate), stress.seconds(), TOGETHER_IN_OVERLOAD);
        Phase after = new Phase(rate / 2, stress.after(), TOGETHER);
        Journeys journeys = traffic.send(contender, topic, before, during, after);
        int begin = before.events();
        int end = begin + during.events();
        table.add(contender.name(), "written in overload, events/s", journeys.commitsPerSecond(begin, end));
        table.add(contender.name(), "p99 in overload, ms", journeys.p99(begin, end));
        table.add(
                contender.name(), KEPT, journeys.arrivalsPerSecond(begin, end) / journeys.arrivalsPerSecond(0, begin));
        table.add(contender.name(), BACK, back(journeys, end, after));
    }

    /** The first second whose events arrive soon; as many as were looked at if there is none. */
    private static int back(Journeys journeys, int end, Phase after) {
        int second = 0;
        while (second < after.seconds()
                && journeys.p99(end + second * after.perSecond(), end + (second + 1) * after.perSecond())
                        > SOON_MILLIS) {
            second++;
        }
        return second;
    }
}
