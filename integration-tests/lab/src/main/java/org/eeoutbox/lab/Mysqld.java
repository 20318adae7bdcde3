package org.eeoutbox.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The process and the files of a MySQL or MariaDB server. It ends with this JVM at the latest. Thread-safe. */
@NullMarked
final class Mysqld {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final long POLL_MILLIS = 100;

    private final String name;
    private final Path directory;
    private final boolean temporary;
    private final int port = Ports.choose(0);
    private final List<String> command = new ArrayList<>();
    private @Nullable Process process;
    private @Nullable Process watchdog;
    private boolean closed;

    /** A server that does not run yet, in the given directory or else in a temporary one. */
    Mysqld(DatabaseProduct product, @Nullable Path directory) {
        this.name = product.id();
        this.directory = Directories.open(directory, name);
        this.temporary = directory == null;
    }

    int port() {
        return port;
    }

    Path directory() {
        return directory;
    }

    /** Runs the program that creates the system tables, unless the directory has data already. */
    synchronized void initialize(Path program, List<String> options) {
        if (Files.isDirectory(directory.resolve("data"))) {
            return;
        }
        Process initializer = launch(commandOf(program, options));
        if (!hasEnded(initializer, TIMEOUT.toMillis()) || initializer.exitValue() != 0) {
            throw abort("could not create its system tables", null);
        }
    }

    /** Starts the server and blocks until the probe connects. Of two equal options the server takes the later. */
    synchronized void start(Path program, List<String> options, DataSource probe) {
        Path pidFile = directory.resolve("server.pid");
        command.addAll(commandOf(
                program,
                List.of(
                        "--user=" + System.getProperty("user.name"),
                        "--bind-address=127.0.0.1",
                        "--port=" + port,
                        // Relative to the data directory: a socket's path is limited to about 100 characters.
                        "--socket=server.sock",
                        "--pid-file=" + pidFile,
                        "--default-time-zone=-08:00")));
        command.addAll(options);
        try {
            watchdog = Watchdog.start(pidFile, "TERM");
        } catch (IOException e) {
            throw abort("has no watchdog", e);
        }
        awaitReady(launch(command), probe);
    }

    /** SIGKILL, then crash recovery. */
    synchronized void crash(DataSource probe) {
        if (closed) {
            throw new IllegalStateException("The " + name + " server is closed");
        }
        kill(process);
        awaitReady(launch(command), probe);
    }

    /** A clean shutdown takes seconds and gains nothing: kept data is recovered at the next start. */
    synchronized void close() {
        closed = true;
        kill(watchdog);
        kill(process);
        if (temporary) {
            Directories.delete(directory);
        }
    }

    private List<String> commandOf(Path program, List<String> options) {
        List<String> all =
                new ArrayList<>(List.of(program.toString(), "--no-defaults", "--datadir=" + directory.resolve("data")));
        all.addAll(options);
        return all;
    }

    private Process launch(List<String> arguments) {
        ProcessBuilder builder = new ProcessBuilder(arguments)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
        try {
            // A starting server deletes the temporary tables that it finds, those of other servers too.
            builder.environment()
                    .put(
                            "TMPDIR",
                            Files.createDirectories(directory.resolve("tmp")).toString());
            process = builder.start();
            return process;
        } catch (IOException e) {
            close();
            throw new UncheckedIOException("Cannot run " + arguments.get(0), e);
        }
    }

    private void awaitReady(Process server, DataSource probe) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                probe.getConnection().close();
                return;
            } catch (SQLException e) {
                if (hasEnded(server, POLL_MILLIS) || System.nanoTime() - deadline > 0) {
                    throw abort("did not start", e);
                }
            }
        }
    }

    private boolean hasEnded(Process running, long timeoutMillis) {
        try {
            return running.waitFor(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            IllegalStateException failure = abort("was interrupted while starting", e);
            Thread.currentThread().interrupt();
            throw failure;
        }
    }

    private IllegalStateException abort(String what, @Nullable Exception cause) {
        String message = "The " + name + " server " + what + "; the end of its log:\n" + LogTail.last(log(), 30);
        close();
        return new IllegalStateException(message, cause);
    }

    private Path log() {
        return directory.resolve("server.log");
    }

    private static void kill(@Nullable Process running) {
        if (running != null) {
            running.destroyForcibly().onExit().join();
        }
    }
}
