package org.eeoutbox.lab;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A running application server whose applications are deployed. Closing it kills it. */
@NullMarked
public final class ServerProcess implements AutoCloseable {
    private final Command command;
    private final int port;
    private final Path log;

    ServerProcess(Command command, int port, Path log) {
        this.command = command;
        this.port = port;
        this.log = log;
    }

    /** The HTTP address, ending with a slash. An application's context root is its WAR's name. */
    public URI uri() {
        return URI.create("http://127.0.0.1:" + port + "/");
    }

    /** The server's log. */
    public Path log() {
        return log;
    }

    /** The ID of the process that was started, which is the JVM's if the start script ends with {@code exec}. */
    public long pid() {
        return command.process().pid();
    }

    /** Its start script and what that has started. */
    public List<Long> pids() {
        return Stream.concat(
                        Stream.of(command.process().toHandle()),
                        command.process().descendants())
                .map(ProcessHandle::pid)
                .toList();
    }

    @Override
    public void close() {
        command.close();
    }
}
