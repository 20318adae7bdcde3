package org.eeoutbox.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Debian's PgBouncer. Each transaction gets another of a few server connections. */
@NullMarked
public final class PgBouncer implements AutoCloseable {

    private final int port = Ports.choose(0);
    private final Command process;

    /** Starts it. The settings begin the section {@code [pgbouncer]}. */
    public PgBouncer(Postgres server, Path directory, String settings, int poolSize) throws IOException {
        Path users = Files.writeString(directory.resolve("users.txt"), "\"postgres\" \"postgres\"\n");
        Path config = Files.writeString(
                directory.resolve("pgbouncer.ini"), settings + """
listen_addr = 127.0.0.1
listen_port = %d
unix_socket_dir =
auth_type = md5
auth_file = %s
default_pool_size = %d
server_round_robin = 1
[databases]
* = host=127.0.0.1 port=%d
""".formatted(port, users, poolSize, server.port()));
        List<String> command = new ArrayList<>(List.of(program().toString(), config.toString()));
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(0, List.of("unshare", "-U")); // It refuses to run as root.
        }
        process = Command.start(directory, command);
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (!Files.readString(process.log()).contains("process up")) {
            if (!process.process().isAlive() || System.nanoTime() - deadline > 0) {
                process.close();
                throw new IOException("PgBouncer did not start: " + Files.readString(process.log()));
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    private static Path program() {
        return Pattern.compile(":")
                .splitAsStream(System.getenv("PATH") + ":/usr/sbin")
                .map(folder -> Path.of(folder, "pgbouncer"))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "Install Debian's package pgbouncer, or put the program on the PATH."));
    }

    /** Its port on 127.0.0.1. */
    public int port() {
        return port;
    }

    @Override
    public void close() {
        process.close();
    }
}
