package org.eeoutbox.bench.suite.latency;

import static java.util.Objects.requireNonNull;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.eeoutbox.bench.cli.Checkout;
import org.eeoutbox.bench.cli.Subcommand;
import org.eeoutbox.bench.contenders.Arrivals;
import org.eeoutbox.bench.contenders.Distance;
import org.eeoutbox.bench.contenders.Journeys;
import org.eeoutbox.bench.contenders.Lab;
import org.eeoutbox.bench.contenders.PayaraOutbox;
import org.eeoutbox.bench.contenders.Topic;
import org.eeoutbox.bench.contenders.Traffic;
import org.eeoutbox.bench.harness.Failures;
import org.eeoutbox.bench.harness.Progress;
import org.eeoutbox.bench.harness.Rounds;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.bench.harness.WarmUp;
import org.eeoutbox.bench.kit.Stage;
import org.eeoutbox.lab.War;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bin/bench stages}: where the time from a commit to a Kafka consumer goes, and how much of it any sender would need. */
@Command(name = "stages", header = "Where the time from a commit to a Kafka consumer goes.", description = """
        Measures at 200 and 1,000 events/s, beside a send straight after the commit in the same server.
        Takes about 5 minutes.""")
@NullMarked
@SuppressWarnings("EnumOrdinal") // The stages are the columns of the server's answer, in their order.
public final class StagesBenchmark implements Subcommand {

    private static final String APP = "org.eeoutbox.bench.app.";

    @Option(names = "--rounds", paramLabel = "N", description = "Default: ${DEFAULT-VALUE}.")
    private int rounds = 5;

    @Option(names = "--quick", description = "Only try it out.")
    private boolean quick;

    @Option(names = "--jvm", paramLabel = "OPTION", description = "An option of the server's JVM; repeatable.")
    private List<String> jvm = new ArrayList<>();

    @Option(names = "--baseline", paramLabel = "DIR", description = "Also measure this built checkout.")
    private @Nullable Path baseline;

    /** One of the two ways in which a server sends. */
    private record Sender(String name, PayaraOutbox server, Topic topic, String path) {}

    @Override
    public void validate() {
        Checkout.requireBuilt("--baseline", baseline, Checkout.APP_WAR);
    }

    @Override
    public List<String> modules() {
        return List.of(Checkout.APP);
    }

    @Override
    public List<String> artifacts() {
        return List.of(Checkout.APP_WAR);
    }

    @Override
    public Integer call() throws Exception {
        Lab.Site site = Lab.Site.of("", Checkout.APP_WAR, jvm);
        try (Lab lab = Lab.open(site, List.of(), Distance.NONE, new Failures())) {
            Sender outbox = start(lab, "outbox", site.war());
            List<Sender> senders =
                    new ArrayList<>(List.of(outbox, new Sender("direct", outbox.server(), outbox.topic(), "direct")));
            if (baseline != null) {
                senders.add(start(lab, "baseline", baseline.resolve(Checkout.APP_WAR)));
            }
            Progress.say("Warming up");
            measure(senders, new Traffic.Phase(600, quick ? 1 : 25, 1), 2);
            List<Long> pids =
                    senders.stream().map(sender -> sender.server().pid()).toList();
            WarmUp.untilQuiet(
                    "the senders",
                    pids,
                    WarmUp.limit(quick),
                    () -> measure(senders, new Traffic.Phase(600, quick ? 1 : 5, 1), 1));
            for (int rate : List.of(200, 1_000)) {
                Table table = measure(senders, new Traffic.Phase(rate, quick ? 1 : 5, 1), rounds);
                for (Sender other : senders.subList(1, senders.size())) {
                    table.ratios(outbox.name(), other.name(), List.of(Latency.MEDIAN))
                            .forEach(ratio -> table.add(other.name(), "outbox's p50 / this", ratio));
                }
                System.out.println(table.markdown());
            }
        }
        return 0;
    }

    private static Sender start(Lab lab, String name, Path original) throws IOException, SQLException {
        War war = War.copy(
                        original, Files.createDirectories(lab.site().directory().resolve(name + "-war")))
                .withResource("META-INF/services/jakarta.enterprise.inject.spi.Extension", APP + "TimedClaims")
                // An archive with an extension has beans only if it has this file.
                .withFile(
                        "WEB-INF/beans.xml",
                        "<beans xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0' bean-discovery-mode='annotated'/>");
        PayaraOutbox server = lab.server(
                name, war.path(), Map.of("mp.messaging.outgoing.outbox.interceptor.classes", APP + "StageTimes$Sends"));
        lab.add(server);
        server.database()
                .execute(
                        "CREATE TABLE outboxevent (id uuid PRIMARY KEY, aggregatetype text, aggregateid text, type text, payload bytea)");
        server.awaitReady();
        return new Sender(name, server, requireNonNull(lab.contenders().get(server)), "outbox");
    }

    private static Table measure(List<Sender> senders, Traffic.Phase phase, int rounds) throws InterruptedException {
        Table table = new Table("The median of each stage at " + phase.perSecond() + " events/s, in ms", "sender");
        Rounds.alternate(rounds, senders, (sender, round) -> measure(table, sender, phase));
        return table;
    }

    private static void measure(Table table, Sender sender, Traffic.Phase phase) throws InterruptedException {
        OperatingSystemMXBean machine = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        Arrivals arrivals = sender.topic().arrivals(phase.events());
        machine.getCpuLoad(); // The next reading covers the time from here.
        long[] arrived = arrivals.since(sender.server()
                        .get("stages/" + sender.path() + "?events=" + phase.events() + "&rate=" + phase.perSecond()))
                .arrived();
        double busy = machine.getCpuLoad();
        long[][] begun = sender.server()
                .get("stages/times")
                .lines()
                .map(line -> Arrays.stream(line.split(" ", -1))
                        .mapToLong(Long::parseLong)
                        .toArray())
                .toArray(long[][]::new);
        for (Stage stage : Stage.values()) {
            long[] starts = column(begun, stage.ordinal());
            long[] ends = stage == Stage.ARRIVAL ? arrived : column(begun, stage.ordinal() + 1);
            if (starts[0] != 0 && ends[0] != 0) {
                table.add(
                        sender.name(),
                        stage.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                        median(new Journeys(starts, ends)));
            }
        }
        Journeys whole = new Journeys(column(begun, Stage.WAKE_UP.ordinal()), arrived);
        table.add(sender.name(), Latency.MEDIAN, median(whole));
        table.add(sender.name(), Latency.P99, whole.p99(0, arrived.length));
        table.add(sender.name(), "CPU busy, %", 100 * busy);
    }

    private static long[] column(long[][] rows, int column) {
        return Arrays.stream(rows).mapToLong(row -> row[column]).toArray();
    }

    private static double median(Journeys journeys) {
        int events = journeys.arrived().length;
        return journeys.millis(0, events)[events / 2];
    }
}
