package org.eeoutbox.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Tests the simulation itself. Each faulty file is compiled into a temporary folder, which comes first on a new JVM's class path. */
@Command(
        name = "plant",
        description = {
            "Plants each fault of integration-tests/in-process/simulation/faults in turn, and reports whether the default seeds find it."
                    + " The sources stay as they are.",
            "",
            "Exits with 1 if a fault was not found, and with 2 if one no longer matches the code or does not compile.",
            ""
        })
final class Plant implements Callable<Integer> {

    private static final Path FAULTS = Path.of("integration-tests/in-process/simulation/faults");
    private static final Path LOGS = Path.of("integration-tests/in-process/simulation/target/faults");
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @Parameters(paramLabel = "FAULT", description = "the name of a file there, without .fault (default: all)")
    List<String> names = new ArrayList<>();

    @Option(names = "--help", usageHelp = true, description = "show this help")
    boolean help;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path work = Files.createTempDirectory("outbox-faults");
        try {
            List<Fault> faults = prepare(work);
            if (faults.isEmpty()) {
                return ExitCode.USAGE;
            }
            Files.createDirectories(LOGS);
            int found = 0;
            for (Fault fault : faults) {
                found += isFound(fault, work.resolve(fault.name())) ? 1 : 0;
            }
            System.out.println(
                    "Found " + found + " of " + faults.size() + " faults. The histories are in " + LOGS + ".");
            return found == faults.size() ? 0 : 1;
        } finally {
            try (Stream<Path> files = Files.walk(work)) {
                files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
            }
        }
    }

    /** Compiles all faults before the first run. If any has a problem, it prints every problem and returns none. */
    private List<Fault> prepare(Path work) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(FAULTS)) {
            files = names.isEmpty()
                    ? all.filter(file -> file.toString().endsWith(Fault.SUFFIX))
                            .sorted()
                            .toList()
                    : names.stream()
                            .distinct()
                            .map(name -> FAULTS.resolve(name + Fault.SUFFIX))
                            .toList();
        }
        List<Fault> faults = new ArrayList<>();
        for (Path file : files) {
            try {
                if (!Files.exists(file)) {
                    throw new IllegalArgumentException(file + " does not exist.");
                }
                Fault fault = Fault.read(file, Path.of(""));
                compile(fault, Files.createDirectory(work.resolve(fault.name())));
                faults.add(fault);
            } catch (IllegalArgumentException e) {
                System.err.println(e.getMessage());
            }
        }
        return faults.size() == files.size() ? faults : List.of();
    }

    private static void compile(Fault fault, Path folder) throws IOException {
        Path source = Files.writeString(folder.resolve(fault.source().getFileName()), fault.faulty());
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        String[] arguments = {
            "-proc:none", "-encoding", "UTF-8", "-cp", CLASS_PATH, "-d", folder.toString(), source.toString()
        };
        if (ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments) != 0) {
            throw new IllegalArgumentException(
                    "The fault " + fault.name() + " does not compile:\n" + errors.toString(UTF_8));
        }
    }

    /** Only a broken promise counts, and not a run that has failed for another reason. */
    private static boolean isFound(Fault fault, Path classes) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(
                List.of("-cp", classes + File.pathSeparator + CLASS_PATH, Simulation.class.getName(), "--fail-fast"));
        command.addAll(fault.options());
        Path log = LOGS.resolve(fault.name() + ".log");
        long start = System.nanoTime();
        int exit = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        Optional<String> violation = Files.readAllLines(log).stream()
                .filter(line -> line.matches("Seed \\d+: promise .*"))
                .findFirst();
        System.out.printf(
                Locale.ROOT,
                "%-7s %-32s %3d s  %s%n",
                violation.isPresent() ? "found" : exit == 0 ? "MISSED" : "ERROR",
                fault.name(),
                (System.nanoTime() - start) / 1_000_000_000,
                violation.orElse(exit == 0 ? "" : "See " + log));
        return violation.isPresent();
    }
}
