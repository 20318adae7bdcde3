package org.eeoutbox.bench.suite.ordinary;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.bench.cli.Checkout;
import org.eeoutbox.bench.cli.Subcommand;
import org.eeoutbox.bench.harness.Progress;
import org.eeoutbox.bench.suite.ordinary.OrdinaryApplication.Version;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bin/bench ordinary}: round trips and CPU time per event at 20 events/s, on both JPA providers. */
@Command(name = "ordinary", header = "Round trips and CPU time per event at 20 events/s.", description = """
        Measures capture and local delivery, on Payara with EclipseLink and on WildFly with Hibernate. Needs
        Linux, and 7 minutes with --baseline, which may also be a folder with the jars of outbox-starter-
        local and all its dependencies.""")
@NullMarked
public final class Ordinary implements Subcommand {

    private static final String PAYARA = "payara";

    @Option(names = "--rounds", paramLabel = "N", description = "Default: ${DEFAULT-VALUE}.")
    private int rounds = 15;

    @Option(names = "--quick", description = "Only try it out.")
    private boolean quick;

    @Option(
            names = "--tables",
            split = ",",
            defaultValue = "payara,wildfly",
            paramLabel = "SERVER",
            description = "payara or wildfly (default both).")
    private List<String> servers = new ArrayList<>();

    @Option(names = "--baseline", paramLabel = "DIR", description = "Also measure this built checkout.")
    private @Nullable Path baseline;

    @Override
    public void validate() {
        Subcommand.requireKnown("--tables", servers, List.of("payara", "wildfly"));
        if (baseline != null && !Files.exists(baseline.resolve(Checkout.QUICKSTART_WAR)) && !hasLibraries(baseline)) {
            throw new IllegalArgumentException("--baseline takes a checkout in which " + Checkout.QUICKSTART
                    + " is built, or a folder with the jars of outbox-starter-local and its dependencies, not '"
                    + baseline + "'");
        }
    }

    @Override
    public List<String> modules() {
        return List.of(Checkout.APP, Checkout.QUICKSTART);
    }

    @Override
    public List<String> artifacts() {
        return List.of(OrdinaryApplication.CLASSES.toString(), Checkout.QUICKSTART_WAR);
    }

    @Override
    public List<String> jvmOptions() {
        return List.of("-Xmx256m");
    }

    @Override
    public Integer call() throws Exception {
        List<Version> versions = new ArrayList<>(List.of(new Version("current", Path.of("."))));
        if (baseline != null) {
            versions.add(new Version("baseline", baseline));
        }
        try (Postgres postgres = Postgres.builder()
                .config("shared_preload_libraries", "pg_stat_statements")
                .config("checkpoint_timeout", "1h")
                .start()) {
            for (String server : servers.stream().distinct().toList()) {
                System.out.println(measure(server, postgres, versions));
            }
        }
        Progress.say("Done");
        return 0;
    }

    private static boolean hasLibraries(Path folder) {
        String[] files = folder.toFile().list();
        return files != null
                && Stream.of("outbox-api", "outbox-ejb-relay", "outbox-hibernate", "outbox-jpa-mapping", "uuid-creator")
                        .allMatch(name ->
                                Stream.of(files).anyMatch(file -> file.startsWith(name) && file.endsWith(".jar")));
    }

    private String measure(String name, Postgres postgres, List<Version> versions) throws Exception {
        Progress.say("Starting " + name);
        Path directory =
                Files.createDirectories(Path.of("benchmarks/target/run", name).toAbsolutePath());
        List<OrdinaryApplication> applications = new ArrayList<>();
        try {
            for (boolean relay : List.of(false, true)) {
                for (Version version : versions) {
                    String database = name + "_" + version.label() + (relay ? "_relay" : "_capture");
                    applications.add(new OrdinaryApplication(postgres, database, version, relay));
                }
            }
            boolean payara = name.equals(PAYARA);
            try (AppServer server = payara
                    ? OrdinaryServer.payara(directory, postgres, applications)
                    : OrdinaryServer.wildFly(directory, postgres, applications)) {
                return new OrdinaryRounds(payara ? "Payara, EclipseLink" : "WildFly, Hibernate", server, applications)
                        .measure(quick ? 50 : 600, quick ? Math.min(rounds, 2) : rounds);
            }
        } finally {
            for (OrdinaryApplication each : applications) {
                each.close();
            }
        }
    }
}
