package org.eeoutbox.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.bench.cli.Checkout;
import org.eeoutbox.bench.cli.Subcommand;
import org.jspecify.annotations.NullMarked;

/**
 * Validates the command line, builds what the command needs, and writes the arguments with which {@code bin/bench} starts {@link Bench}.
 * That needs a new JVM, because the build replaces this one's jars, and the commands differ in their heap.
 */
@NullMarked
final class Launcher {

    private static final Path LOG = Path.of("benchmarks/target/build.log");
    private static final List<String> PEERS = List.of("peers", "modulith", "namastack");

    private Launcher() {}

    public static void main(String[] arguments) {
        System.exit(Bench.commandLine(Launcher::prepare).execute(arguments));
    }

    private static int prepare(Subcommand command) throws IOException, InterruptedException {
        if (!build(command)) {
            System.err.println("bench: the build failed:");
            Files.readAllLines(LOG).stream()
                    .filter(line -> line.startsWith("[ERROR]"))
                    .limit(20)
                    .forEach(System.err::println);
            return 1;
        }
        List<String> arguments = new ArrayList<>(command.jvmOptions());
        arguments.addAll(Checkout.javaArguments(Checkout.CLASS_PATH));
        arguments.replaceAll(argument -> '"' + argument.replace("\\", "\\\\").replace("\"", "\\\"") + '"');
        Files.write(Path.of("benchmarks/target/java-arguments"), arguments);
        return 0;
    }

    /** Deletes the artifacts first, so that a module that fails to build is missing rather than stale. */
    private static boolean build(Subcommand command) throws IOException, InterruptedException {
        List<Path> required = Stream.concat(Stream.of(Checkout.CLASS_PATH), command.artifacts().stream())
                .map(Path::of)
                .toList();
        for (Path file : required) {
            Files.deleteIfExists(file);
        }
        for (String peer : PEERS) {
            Files.deleteIfExists(Path.of("benchmarks", peer, "target/classpath"));
        }
        List<String> modules = new ArrayList<>(command.modules());
        modules.add("benchmarks");
        System.err.println("Building (the log: " + LOG + ") ...");
        List<String> maven =
                new ArrayList<>(List.of("mvn", "-B", "-ntp", "package", "-Dmaven.test.skip", "-Pquick,all"));
        maven.addAll(List.of("--fail-at-end", "-am", "-pl", String.join(",", modules)));
        new ProcessBuilder(maven)
                .redirectErrorStream(true)
                .redirectOutput(LOG.toFile())
                .start()
                .waitFor();
        return required.stream().allMatch(Files::exists);
    }
}
