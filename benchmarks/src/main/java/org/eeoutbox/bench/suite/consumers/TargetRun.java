package org.eeoutbox.bench.suite.consumers;

import static java.util.Objects.requireNonNull;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.eeoutbox.bench.contenders.Work;
import org.eeoutbox.bench.harness.Processors;
import org.eeoutbox.bench.harness.Progress;
import org.eeoutbox.bench.harness.Rounds;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.bench.report.Report;
import org.eeoutbox.bench.suite.drain.Drain;
import org.jspecify.annotations.NullMarked;

/** Measures the variants that some targets compare, in interleaved rounds, and prints their figures and ratios. */
@NullMarked
final class TargetRun {

    /** 150,000 events at the usual backlog size. Payara's compiler is still busy after a third of them. */
    private static final int WARM_UP_BACKLOGS = 30;

    private final List<Target> targets;
    private final Map<Variant, MeasuredConsumer> consumers;
    private final Work work;
    private final Table rates;
    private final Table latencies =
            new Table("From commit to effect on a local channel at " + EffectLatency.RATE + " events/s", "consumer");

    /** {@code consumers} has one for each variant of the targets. */
    TargetRun(List<Target> targets, Map<Variant, MeasuredConsumer> consumers, Work work, Report report) {
        this.targets = targets;
        this.consumers = consumers;
        this.work = work;
        this.rates = report.table(
                "consumers",
                "Consuming %s, on %d threads unless the row says otherwise".formatted(work, Variant.LOCAL_THREADS),
                "consumer");
    }

    /**
     * Gives each JVM this time. Where namastack-outbox takes part, it and EE Outbox get the same number of events instead,
     * which would take Spring Modulith too long. The variants in one JVM share most of their code, so they take turns.
     */
    void warmUp(Duration time) throws SQLException, InterruptedException {
        Progress.say("Warming up the consumers");
        List<MeasuredConsumer> own = new ArrayList<>();
        List<MeasuredConsumer> namastack = new ArrayList<>();
        for (Variant variant : Target.variants(targets)) {
            switch (variant) {
                case MODULITH -> consumer(variant).warmUp(work, time);
                case NAMASTACK, NAMASTACK_WITH_INBOX -> namastack.add(consumer(variant));
                default -> own.add(consumer(variant));
            }
        }
        if (namastack.isEmpty()) {
            int servers = Target.variants(targets).stream().anyMatch(Variant::isBaseline) ? 2 : 1;
            warmUpByTime(own, time.multipliedBy(servers));
        } else {
            warmUpByEvents(namastack);
            warmUpByEvents(own);
        }
        Map<Long, MeasuredConsumer> onePerJvm = new LinkedHashMap<>();
        for (Variant variant : Target.variants(targets)) {
            onePerJvm.putIfAbsent(consumer(variant).process().pid(), consumer(variant));
        }
        for (MeasuredConsumer each : onePerJvm.values()) {
            each.warmUpUntilQuiet(work, time);
        }
    }

    private void warmUpByEvents(List<MeasuredConsumer> inOneJvm) throws SQLException, InterruptedException {
        for (int backlog = 0; backlog < WARM_UP_BACKLOGS; backlog++) {
            inOneJvm.get(backlog % inOneJvm.size()).warmUp(work, Duration.ZERO);
        }
    }

    private void warmUpByTime(List<MeasuredConsumer> own, Duration time) throws SQLException, InterruptedException {
        long deadline = System.nanoTime() + time.toNanos();
        do {
            for (MeasuredConsumer each : own) {
                each.warmUp(work, Duration.ZERO);
            }
        } while (System.nanoTime() - deadline < 0);
    }

    /** Each round drains one backlog per variant, in the reverse order of the round before. */
    void measureRates(int rounds, long brokerPid) throws SQLException, InterruptedException {
        List<Variant> order = Target.variants(
                targets.stream().filter(target -> !target.isLatency()).toList());
        if (order.isEmpty()) {
            return;
        }
        Progress.say("Measuring the consumers");
        Rounds.alternate(rounds, order, (variant, round) -> consumer(variant).measureRate(rates, work, brokerPid));
        List<String> columns = new ArrayList<>(List.of(Drain.RATE, MeasuredConsumer.PER_TRANSACTION));
        columns.addAll(Processors.DATABASE_AND_RELAY);
        System.out.println(rates.markdown(columns));
    }

    void measureLatencies(int rounds, EffectLatency latency) throws SQLException, InterruptedException {
        for (Target target : targets) {
            if (target.isLatency()) {
                Progress.say("Measuring the latency");
                latency.measure(latencies, List.of(target.baseline(), target.subject()), rounds);
                System.out.println(latencies.markdown());
            }
        }
    }

    void printRatios() {
        System.out.println("Ratios within this run\n\n" + Target.HEADING);
        for (Target target : targets) {
            System.out.println(target.markdown(target.isLatency() ? latencies : rates));
        }
        System.out.println();
    }

    private MeasuredConsumer consumer(Variant variant) {
        return requireNonNull(consumers.get(variant));
    }
}
