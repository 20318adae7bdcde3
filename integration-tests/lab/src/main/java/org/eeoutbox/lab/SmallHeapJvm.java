package org.eeoutbox.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** A program on the tests' class path that runs with a heap of 48 MB, and reports through its output. Not thread-safe. */
@NullMarked
public final class SmallHeapJvm implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path log;
    private final ChildJvm process;

    /** Starts the program, whose output goes to a file in the folder. */
    public SmallHeapJvm(Path folder, Class<?> main, String... arguments) {
        log = folder.resolve(main.getSimpleName() + ".log");
        List<String> options = new ArrayList<>(ChildJvm.QUICK_START);
        options.add("-Xmx48m");
        List<String> program = new ArrayList<>(List.of(main.getName()));
        program.addAll(List.of(arguments));
        process = ChildJvm.start(System.getProperty("java.class.path"), options, program, log);
    }

    /** Waits until the program has printed all the texts, and returns its output. */
    public String awaitOutput(String... texts) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            String output = new String(Files.readAllBytes(log), UTF_8);
            if (List.of(texts).stream().allMatch(output::contains)) {
                return output;
            }
            if (!process.isAlive() || System.nanoTime() - deadline > 0) {
                throw new AssertionError("The output lacks " + List.of(texts) + ":\n" + LogTail.last(log, 30));
            }
            Thread.sleep(100);
        }
    }

    /** For the program: prints a text whenever it has changed, until the JVM ends. */
    public static void printChanges(Supplier<String> text) throws InterruptedException {
        String last = "";
        while (true) {
            String current = text.get();
            if (!current.equals(last)) {
                System.out.println(current);
                last = current;
            }
            Thread.sleep(5);
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
