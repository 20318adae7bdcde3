package org.eeoutbox.bench.compare;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of the comparison; bin/bench explains the options and refuses wrong ones. */
@Command(name = "bench")
final class Compare implements Callable<Integer> {

    private static final int ROUNDS = 3;
    private static final int QUICK_ROUNDS = 2;

    @Option(names = "--quick")
    private boolean quick;

    @Option(names = "--rounds")
    private Integer rounds;

    @Option(names = "--json")
    private Path json;

    /** What to compare with, if anything. */
    @Option(names = "--recorded")
    private Path recorded;

    @Option(names = "--only", split = ",")
    private List<String> only = List.of();

    @Option(names = "--tables", split = ",")
    private Set<Kind> tables = Set.of();

    @Option(names = "--jvm")
    private List<String> jvm = new ArrayList<>();

    @Option(names = "--directory", required = true)
    private Path directory;

    @Option(names = "--war", required = true)
    private Path war;

    @Option(names = "--adapter", required = true)
    private Path adapter;

    @Option(names = "--peers", required = true)
    private Path peers;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Compare())
                .setOverwrittenOptionsAllowed(true)
                .execute(arguments));
    }

    Plan plan() {
        return quick ? Plan.quick(rounds == null ? QUICK_ROUNDS : rounds) : Plan.full(rounds == null ? ROUNDS : rounds);
    }

    /** The table of deployments starts servers of its own. */
    List<String> contenders() {
        if (tables.equals(Set.of(Kind.deployment))) {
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
        Optional<Recorded> before =
                recorded == null ? Optional.empty() : Optional.of(new Recorded(Report.read(recorded)));
        List<String> names = contenders();
        Report report = new Report();
        Failures failures = new Failures();
        Run.say("Starting " + (names.isEmpty() ? "PostgreSQL and Kafka" : String.join(", ", names)));
        try (Lab lab = Lab.open(new Lab.Site(directory, war, adapter, peers, jvm), names, failures)) {
            if (lab.missing().stream().anyMatch(name -> name.startsWith("outbox"))) {
                System.err.println("bench: Nothing is measured without EE Outbox.");
                return 1;
            }
            lab.describe(report);
            System.out.print(report.setup());
            Run run = new Run(lab, plan, report, failures, begin);
            if (!names.isEmpty()) {
                run.warmUp();
            }
            for (Kind kind : tables()) {
                run.measure(kind);
                // Each time, so that a run that is ended early has not been in vain.
                if (json != null) {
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
}
