package org.eeoutbox.lab;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A server that a script of its distribution has started. */
@NullMarked
abstract class ServerProcess implements AppServer {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofMillis(200);

    private final Command command;
    private final int port;
    private final Path log;

    ServerProcess(Command command, int port, Path log) {
        this.command = command;
        this.port = port;
        this.log = log;
    }

    @Override
    public URI uri() {
        return URI.create("http://127.0.0.1:" + port + "/");
    }

    @Override
    public Path log() {
        return log;
    }

    @Override
    public long pid() {
        return command.process().pid();
    }

    @Override
    public List<Long> pids() {
        return Stream.concat(
                        Stream.of(command.process().toHandle()),
                        command.process().descendants())
                .map(ProcessHandle::pid)
                .toList();
    }

    @Override
    public void kill() {
        command.close();
    }

    /** Copies an archive into a folder that the server scans, which must not see half of the file. */
    void drop(Path archive, Path target) throws IOException {
        Path copy = Files.copy(archive, log.resolveSibling("deploying.tmp"));
        Files.move(copy, Directories.createParent(target), StandardCopyOption.ATOMIC_MOVE);
    }

    interface Condition {
        boolean holds() throws IOException;
    }

    static void await(AppServer server, String goal, Condition done) throws IOException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!done.holds()) {
            if (System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
                throw new IOException("Gave up waiting for " + goal + "; the end of " + server.log() + ":\n"
                        + LogTail.last(server.log(), 40));
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }
}
