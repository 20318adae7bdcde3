package org.eeoutbox.bench.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.eeoutbox.bench.compare.OrdinaryApplication.Version;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bin/bench ordinary}: round trips and CPU time per event at 20 events/s, on both JPA providers. */
@Command(name = "ordinary")
@NullMarked
final class Ordinary implements Callable<Integer> {

    private static final String PAYARA = "payara";

    @Option(names = "--rounds")
    private int rounds = 15;

    @Option(names = "--quick")
    private boolean quick;

    @Option(names = "--tables", split = ",", required = true)
    private List<String> servers = new ArrayList<>();

    @Option(names = "--baseline")
    private @Nullable Path baseline;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Ordinary()).execute(arguments));
    }

    @Override
    public Integer call() throws SQLException, IOException {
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
        Run.say("Done");
        return 0;
    }

    private String measure(String name, Postgres postgres, List<Version> versions) throws SQLException, IOException {
        Run.say("Starting " + name);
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
