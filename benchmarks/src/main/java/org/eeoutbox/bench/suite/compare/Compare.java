package org.eeoutbox.bench.suite.compare;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.bench.cli.Checkout;
import org.eeoutbox.bench.cli.Subcommand;
import org.eeoutbox.bench.contenders.Distance;
import org.eeoutbox.bench.contenders.Lab;
import org.eeoutbox.bench.harness.Failures;
import org.eeoutbox.bench.harness.Progress;
import org.eeoutbox.bench.report.RecordFile;
import org.eeoutbox.bench.report.Recorded;
import org.eeoutbox.bench.report.Report;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** {@code bin/bench} without a subcommand: the comparison with other outboxes. */
@Command(name = "bin/bench", description = """
        Needs JDK 25, Maven 3.10 and an idle machine. Prints Markdown tables. Each command has its own --help,
        and benchmarks/README.md has the methods.

        Without a command, compares EE Outbox with other outboxes and hand-written code on PostgreSQL and
        Kafka. Takes two to three hours on two cores and up to 70 GB of disk. If a contender fails, the others
        continue and the exit code is 1.

        Contenders: outbox, outbox-throughput, outbox-cdc, outbox-smallrye, gruelbox, modulith, debezium,
        debezium-large, hand-read, hand-delete.

        Tables: drain, hot (few aggregates), single (one aggregate), capture, rest (idle), claim, growth and
        latency. A full run adds profile, relays (1, 2 and 4 servers), interference, deployment and overload.

        'bin/bench record' measures the tables of benchmarks/results.md, and rewrites that page.
        """)
@NullMarked
public final class Compare implements Subcommand {

    private static final int ROUNDS = 3;
    private static final int QUICK_ROUNDS = 2;
    private static final RecordFile RECORD = RecordFile.in(Path.of("benchmarks"));

    @Option(names = "--quick", description = "Smaller workloads and fewer contenders; about 11 minutes.")
    private boolean quick;

    @Option(names = "--rounds", paramLabel = "N", description = "Default: 3, or 2 with --quick.")
    private @Nullable Integer rounds;

    @Option(
            names = "--json",
            paramLabel = "FILE",
            description = "Write all figures, with the main ratios under 'headline'.")
    private @Nullable Path json;

    @Option(
            names = "--check",
            description = "Fail if a recorded ratio is over 25%% worse three times in a row, or cannot be measured.")
    private boolean check;

    @Option(names = "--large-rounds", paramLabel = "N", description = "Of the table growth. Default: as --rounds.")
    private @Nullable Integer largeRounds;

    @Option(names = "--only", split = ",", paramLabel = "NAME", description = "The contenders.")
    private List<String> only = List.of();

    @Option(names = "--tables", split = ",", paramLabel = "NAME", description = "The tables.")
    private Set<Kind> tables = Set.of();

    @Option(names = "--distance", paramLabel = "TIME", description = Distance.HELP)
    private Distance distance = Distance.NONE;

    @Option(names = "--jvm", paramLabel = "OPTION", description = "An option of the server's JVM; repeatable.")
    private List<String> jvm = new ArrayList<>();

    @Option(names = "--help", usageHelp = true, scope = ScopeType.INHERIT, description = "Show this help.")
    boolean help;

    @Override
    public void validate() {
        Subcommand.requireKnown("--only", only, Lab.NAMES);
        if (json != null && !isWritable(json)) {
            throw new IllegalArgumentException(
                    "--json takes a file that can be written, in a folder that exists, not '" + json + "'");
        }
        if (check && RECORD.baseline(workload()).isEmpty()) {
            throw new IllegalArgumentException("--check needs a recorded run of the workload '" + workload()
                    + "'; run it with --json " + RECORD.file() + " first");
        }
    }

    @Override
    public List<String> modules() {
        return List.of(Checkout.APP, Checkout.QUICKSTART, Checkout.PEERS, "benchmarks/modulith");
    }

    @Override
    public List<String> artifacts() {
        return List.of(Checkout.APP_WAR, Checkout.QUICKSTART_WAR, Checkout.QUICKSTART + "/target/shop-plain.war");
    }

    private static boolean isWritable(Path file) {
        if (Files.exists(file)) {
            return !Files.isDirectory(file) && Files.isWritable(file);
        }
        Path folder = file.toAbsolutePath().getParent();
        return folder != null && Files.isDirectory(folder) && Files.isWritable(folder);
    }

    private String workload() {
        return (quick ? "quick" : RecordFile.FULL) + (distance.proxied() ? "@" + distance.label() : "");
    }

    Plan plan() {
        return quick ? Plan.quick(rounds == null ? QUICK_ROUNDS : rounds) : full(rounds == null ? ROUNDS : rounds);
    }

    /** Capture and deployment start servers of their own. */
    List<String> contenders() {
        if (!tables.isEmpty() && Set.of(Kind.capture, Kind.deployment).containsAll(tables)) {
            return List.of();
        }
        if (only.isEmpty()) {
            return quick ? Lab.QUICK_NAMES : Lab.NAMES;
        }
        return only;
    }

    Set<Kind> tables() {
        if (tables.isEmpty()) {
            return quick ? Kind.QUICK : EnumSet.allOf(Kind.class);
        }
        return EnumSet.copyOf(tables);
    }

    @Override
    public Integer call() throws Exception {
        long begin = System.nanoTime();
        Plan plan = plan();
        Optional<Recorded> before = check ? RECORD.baseline(workload()).map(Recorded::new) : Optional.empty();
        List<String> names = contenders();
        Report report = new Report();
        Failures failures = new Failures();
        Progress.say("Starting " + (names.isEmpty() ? "PostgreSQL and Kafka" : String.join(", ", names)));
        try (Lab lab = Lab.open(Lab.Site.of("", Checkout.APP_WAR, jvm), names, distance, failures)) {
            if (lab.missing().stream().anyMatch(name -> name.startsWith("outbox"))) {
                System.err.println("bench: Nothing is measured without EE Outbox.");
                return 1;
            }
            if (!lab.missing().isEmpty() && json != null && RECORD.isNamedBy(json)) {
                System.err.println("bench: Nothing is recorded without " + String.join(", ", lab.missing()) + ".");
                return 1;
            }
            report.setting(RecordFile.WORKLOAD, workload());
            if (!only.isEmpty()) {
                report.setting(RecordFile.ONLY, String.join(",", only));
            }
            lab.describe(report);
            System.out.print(report.setup());
            Run run = new Run(lab, plan, report, failures, begin);
            // Latency has a warm-up of its own, and neither it nor the idle load uses backlogs.
            if (!names.isEmpty() && !Set.of(Kind.latency, Kind.rest).containsAll(tables())) {
                run.warmUp();
            }
            for (Kind kind : tables()) {
                run.measure(kind);
                // Each time, so that a run that is ended early has not been in vain.
                if (json != null && RECORD.isNamedBy(json)) {
                    RECORD.add(report);
                } else if (json != null) {
                    report.write(json);
                }
                if (before.isPresent()) {
                    before.get().recheck(report, () -> run.repeat(kind));
                }
            }
            System.out.print(report.summary());
            List<String> wrong = new ArrayList<>(failures.sentences());
            before.ifPresent(known -> wrong.addAll(known.complaints(report, only.isEmpty())));
            wrong.forEach(sentence -> System.err.println("bench: " + sentence));
            return wrong.isEmpty() ? 0 : 1;
        }
    }

    private Plan full(int usual) {
        return Plan.full(usual, largeRounds == null ? usual : largeRounds);
    }
}
