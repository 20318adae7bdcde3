package org.eeoutbox.lab;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** One run of a Java program in a process of its own, tied to this JVM by its standard input. Not thread-safe. */
public final class ChildJvm implements AutoCloseable {

    /** JVM options that trade peak speed for a cheap start: for tests, never for measurements. */
    public static final List<String> QUICK_START = List.of(
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            // That level shrinks the code cache to 48 MB, which a server fills.
            "-XX:ReservedCodeCacheSize=240m",
            // Or loading a server's classes causes one full collection after another.
            "-XX:MetaspaceSize=256m");

    private static final Duration STOP_GRACE = Duration.ofSeconds(25);

    private final Process process;

    private ChildJvm(Process process) {
        this.process = process;
    }

    /**
     * Starts a program that ends with this JVM at the latest.
     *
     * @param classPath what the program needs
     * @param jvmArguments such as {@code -Xmx1g}
     * @param mainAndArguments the main class and what it is given
     * @param log receives both output streams, appended
     * @return the running program
     */
    public static ChildJvm start(String classPath, List<String> jvmArguments, List<String> mainAndArguments, Path log) {
        return start(Map.of(), classPath, jvmArguments, mainAndArguments, log);
    }

    /** The same with further environment variables. */
    public static ChildJvm start(
            Map<String, String> environment,
            String classPath,
            List<String> jvmArguments,
            List<String> mainAndArguments,
            Path log) {
        List<String> command = new ArrayList<>();
        // A Ctrl-C in a terminal reaches every process of the group; only the parent shall act on it.
        command.addAll(List.of("sh", "-c", "trap '' INT; exec \"$@\"", "sh"));
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(jvmArguments);
        command.addAll(
                List.of("-cp", classPath + File.pathSeparator + Classpath.of(Tether.class), Tether.class.getName()));
        command.addAll(mainAndArguments);
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        try {
            return new ChildJvm(builder.redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot start " + mainAndArguments.get(0), e);
        }
    }

    /**
     * Whether the program runs.
     *
     * @return {@code false} once it has ended
     */
    public boolean isAlive() {
        return process.isAlive();
    }

    /**
     * The program's process id.
     *
     * @return the id, also after its end
     */
    public long pid() {
        return process.pid();
    }

    int exitCode() {
        return process.exitValue();
    }

    /** Ends the program in good order, by force after a grace. */
    void stop() {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            // The process is gone or going.
        }
        if (!waitFor(STOP_GRACE)) {
            kill();
        }
    }

    /** Ends the program in good order, by force after a grace. */
    @Override
    public void close() {
        stop();
    }

    /** SIGKILL: no hook runs. Returns when the process is gone. */
    void kill() {
        process.destroyForcibly();
        waitFor(STOP_GRACE);
    }

    /** Sends any other signal, by its name without SIG. */
    void signal(String name) {
        try {
            // The shell's built-in: a minimal system has no kill program.
            int status = new ProcessBuilder("sh", "-c", "kill -s " + name + " " + pid())
                    .start()
                    .waitFor();
            if (status != 0) {
                throw new IllegalStateException("Cannot send SIG" + name + " to process " + pid());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot send SIG" + name, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean waitFor(Duration limit) {
        try {
            return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
