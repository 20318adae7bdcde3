package org.eeoutbox.tests.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.production.Shop.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.Ports;
import org.eeoutbox.lab.Postgres;

/** Debian's PgBouncer with the documented settings. Each transaction gets another of a few server connections. */
final class PgBouncer implements AutoCloseable {

    static final int POOL_SIZE = 8;

    private final int port = Ports.choose(0);
    private final Command process;

    PgBouncer(Postgres server, Path directory) throws IOException {
        Path users = Files.writeString(directory.resolve("users.txt"), "\"postgres\" \"postgres\"\n");
        Path config = Files.writeString(
                directory.resolve("pgbouncer.ini"),
                Docs.block("databases.md", "PgBouncer", "ini") + """
listen_addr = 127.0.0.1
listen_port = %d
unix_socket_dir =
auth_type = md5
auth_file = %s
default_pool_size = %d
server_round_robin = 1
[databases]
* = host=127.0.0.1 port=%d
""".formatted(port, users, POOL_SIZE, server.port()));
        List<String> command = new ArrayList<>(List.of(program().toString(), config.toString()));
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(0, List.of("unshare", "-U")); // It refuses to run as root.
        }
        process = Command.start(directory, command);
        eventually()
                .until(() -> Shop.read(process.log()).contains("process up")
                        || !process.process().isAlive());
        assertThat(Shop.read(process.log())).contains("process up");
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

    int port() {
        return port;
    }

    /** The documented URL of the database "shop". */
    String jdbcUrl() throws IOException {
        return Docs.block("databases.md", "PgBouncer", "text").strip().replace("pgbouncer:6432", "127.0.0.1:" + port);
    }

    @Override
    public void close() {
        process.close();
    }
}
