package org.eeoutbox.lab;

import com.mysql.cj.jdbc.MysqlDataSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A MySQL server as {@code bin/install-mysql} has installed it: 8.4, or 9 if the system property
 * {@code outbox.tests.mysql} says so. It checks passwords and privileges, and has MySQL's defaults except for the time
 * zone, which is neither UTC nor the JVM's. Thread-safe.
 */
@NullMarked
public final class MySql implements DatabaseServer {

    /** A URL parameter for Payara. Without it Connector/J uses the server's key store, and the TLS handshake fails. */
    public static final String NO_CLIENT_CERTIFICATE = "fallbackToSystemKeyStore=false";

    /** URL parameters for tests that open many connections, since the TLS handshakes would be most of their time. */
    public static final String WITHOUT_TLS = "sslMode=DISABLED&allowPublicKeyRetrieval=true";

    private static final String VERSION = "outbox.tests.mysql";
    private static final String PASSWORD = "mysql";

    private final Mysqld server;

    private MySql(Mysqld server) {
        this.server = server;
    }

    /**
     * Starts a fresh server; blocks until it accepts connections.
     *
     * @param options for {@code mysqld}, such as {@code --skip-log-bin}
     * @throws IllegalStateException if it is not installed or does not start
     */
    public static MySql start(String... options) {
        return startIn(null, options);
    }

    /** Like {@link #start}, and keeps the data and the log in the directory if one is given. */
    public static MySql startIn(@Nullable Path directory, String... options) {
        Path program = program();
        Mysqld server = new Mysqld(DatabaseProduct.MYSQL, directory);
        server.initialize(
                program,
                List.of(
                        "--initialize-insecure",
                        "--user=" + System.getProperty("user.name"),
                        "--init-file=" + writeSetup(server.directory())));
        List<String> all = new ArrayList<>(List.of("--mysqlx=OFF"));
        all.addAll(List.of(options));
        MySql mySql = new MySql(server);
        server.start(program, all, mySql.dataSource());
        return mySql;
    }

    @Override
    public DatabaseProduct product() {
        return DatabaseProduct.MYSQL;
    }

    @Override
    public int port() {
        return server.port();
    }

    @Override
    public String user() {
        return "root";
    }

    @Override
    public void crash() {
        server.crash(dataSource());
    }

    @Override
    public void close() {
        server.close();
    }

    @Override
    public String password() {
        return PASSWORD;
    }

    @Override
    public DataSource dataSource() {
        return dataSource("test");
    }

    /** An unpooled data source for a database that the caller has created. */
    public DataSource dataSource(String database) {
        MysqlDataSource source = new MysqlDataSource();
        source.setUrl("jdbc:mysql://127.0.0.1:" + port() + "/" + database + "?" + WITHOUT_TLS);
        source.setUser(user());
        source.setPassword(PASSWORD);
        return source;
    }

    /** The server's program. If it is missing, the {@link IllegalStateException} tells how to install it. */
    public static Path program() {
        return program(cache(), System.getProperty(VERSION, "8.4"));
    }

    static Path program(Path cache, String version) {
        if (!List.of("8.4", "9").contains(version)) {
            throw new IllegalStateException(VERSION + " takes 8.4 or 9, not '" + version + "'");
        }
        Path home = cache.resolve("ee-outbox/mysql-" + version);
        Path program = home.resolve("bin/mysqld");
        if (!Files.exists(home.resolve("installed")) || !Files.isExecutable(program)) {
            throw new IllegalStateException(
                    "MySQL " + version + " is not installed in " + home + "; run bin/install-mysql " + version);
        }
        return program;
    }

    /** The same rule as in the script, whose HOME need not be the JVM's {@code user.home}. */
    static Path cache() {
        Path configured = Path.of(System.getenv().getOrDefault("XDG_CACHE_HOME", ""));
        return configured.isAbsolute()
                ? configured
                : Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home")), ".cache");
    }

    private static Path writeSetup(Path directory) {
        try {
            return Files.write(
                    directory.resolve("setup.sql"),
                    List.of("CREATE DATABASE test;", "ALTER USER root@localhost IDENTIFIED BY '" + PASSWORD + "';"));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write to " + directory, e);
        }
    }
}
