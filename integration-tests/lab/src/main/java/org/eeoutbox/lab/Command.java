package org.eeoutbox.lab;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** A running program. Closing it, or an orderly exit of this JVM, kills it and its children. */
@NullMarked
public final class Command implements AutoCloseable {
    private static final Duration RUN_TIMEOUT = Duration.ofMinutes(30);
    private static final Duration OUTPUT_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL = Duration.ofMillis(200);

    private final String name;
    private final Process process;
    private final Path log;
    private final Thread shutdownHook = new Thread(this::kill);

    private Command(String name, Process process, Path log) {
        this.name = name;
        this.process = process;
        this.log = log;
    }

    /** Starts a program in a directory, which also gets its log. Scripts find this JVM's JDK. */
    public static Command start(Path directory, List<String> words) throws IOException {
        Path log = Files.createTempFile(directory, "command", ".log");
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("AS_JAVA", System.getProperty("java.home"));
        // WildFly's scripts would prefer it to their own installation.
        builder.environment().remove("JBOSS_HOME");
        builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1");
        Command command = new Command(String.join(" ", words), builder.start(), log);
        Runtime.getRuntime().addShutdownHook(command.shutdownHook);
        return command;
    }

    /** Runs a program to its end and returns its output; throws unless it exits with 0. */
    public static String run(Path directory, List<String> words) throws IOException {
        try (Command command = start(directory, words)) {
            if (!command.endsWithin(RUN_TIMEOUT)) {
                throw command.failure("timed out");
            }
            if (command.process.exitValue() != 0) {
                throw command.failure("exited with " + command.process.exitValue());
            }
            return command.output();
        }
    }

    /** The program's process. */
    public Process process() {
        return process;
    }

    /** The file with both output streams. */
    public Path log() {
        return log;
    }

    /** Waits for output that matches {@code success}. On a match of {@code failure} or a timeout, closes and throws. */
    void awaitOutput(String success, String failure) throws IOException {
        long deadline = System.nanoTime() + OUTPUT_TIMEOUT.toNanos();
        try {
            while (!Pattern.compile(success).matcher(output()).find()) {
                if (endsWithin(POLL)
                        || Pattern.compile(failure).matcher(output()).find()) {
                    throw failure("failed");
                }
                if (System.nanoTime() - deadline > 0) {
                    throw failure("timed out before printing " + success);
                }
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    @Override
    public void close() {
        kill();
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
    }

    private void kill() {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    private String output() throws IOException {
        // Unlike Files.readString, this accepts a character that is only half written.
        return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    }

    private boolean endsWithin(Duration timeout) throws InterruptedIOException {
        try {
            return process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while waiting for " + name);
        }
    }

    private IOException failure(String what) {
        return new IOException(name + " " + what + "; the end of " + log + ":\n" + LogTail.last(log, 40));
    }
}
