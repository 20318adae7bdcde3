package org.eeoutbox.jpa;

import static org.eeoutbox.jpa.DatabaseServer.execute;
import static org.eeoutbox.jpa.DatabaseServer.strings;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.eeoutbox.lab.Postgres;
import org.h2.jdbcx.JdbcConnectionPool;
import org.postgresql.ds.PGConnectionPoolDataSource;

/** One test class's PostgreSQL. The relay's role owns the history, so the relay's user creates the partitions. */
public final class PostgreSqlServer implements DatabaseServer {

    public static final String OWNER = "dba";

    private static final String DATABASE = "postgres";

    private final Postgres postgres;
    private final Set<String> users = new HashSet<>();
    private final Map<String, JdbcConnectionPool> pools = new ConcurrentHashMap<>();
    private boolean pooled;

    private PostgreSqlServer(Postgres postgres) {
        this.postgres = postgres;
    }

    /** Starts a server with settings such as {@code autovacuum=off}. */
    public static PostgreSqlServer start(String... settings) {

        PostgreSqlServer server = new PostgreSqlServer(Postgres.startNonDurable(settings));
        // Tests watch other users' sessions through the owner's connections.
        execute(
                server.superuser(),
                "CREATE ROLE " + OWNER + " LOGIN CREATEROLE IN ROLE pg_read_all_stats",
                "ALTER DATABASE " + DATABASE + " OWNER TO " + OWNER);
        server.reset();
        return server;
    }

    /**
     * Starts a server whose users have pools, since a new session costs more than most tests' statements. Not for tests
     * that end sessions or read their statistics. A data source is valid until the next {@link #reset}.
     */
    public static PostgreSqlServer startPooled() {
        PostgreSqlServer server = start();
        server.pooled = true;
        return server;
    }

    /** For a test of a setting that only new sessions get. */
    public void withoutPools(Runnable test) {
        boolean before = pooled;
        pooled = false;
        try {
            test.run();
        } finally {
            pooled = before;
        }
    }

    /** For other databases, users and connection properties. */
    public Postgres embedded() {
        return postgres;
    }

    @Override
    public DataSource superuser() {
        return pooled ? connect("postgres", Duration.ZERO) : postgres.dataSource();
    }

    @Override
    public DataSource owner(Duration readTimeout) {
        return connect(OWNER, readTimeout);
    }

    /** The user's name is that of the roles, with "user" in place of "outbox": {@code user_application_relay}. */
    @Override
    public synchronized DataSource as(Duration readTimeout, String... roles) {
        grantRoles();
        String user = "user_" + String.join("_", roles).replace("outbox_", "");
        if (users.add(user)) {
            execute(superuser(), "CREATE ROLE " + user + " LOGIN IN ROLE " + String.join(", ", roles));
        }
        return connect(user, readTimeout);
    }

    /** Once for each set of tables, so that a test may revoke a privilege or take the history back. */
    private void grantRoles() {
        String granted = "SELECT 1 FROM pg_class WHERE oid = to_regclass('outbox_channel') AND relacl IS NOT NULL";
        if (strings(superuser(), granted).isEmpty()) {
            execute(
                    owner(),
                    DatabaseServer.roles(owner()),
                    "GRANT outbox_relay TO CURRENT_USER",
                    "GRANT CREATE ON SCHEMA public TO outbox_relay",
                    "ALTER TABLE outbox_published OWNER TO outbox_relay");
        }
    }

    private DataSource connect(String user, Duration readTimeout) {
        String url = postgres.jdbcUrl(user, DATABASE) + "&socketTimeout=" + readTimeout.toSeconds();
        if (pooled) {
            return pools.computeIfAbsent(url, PostgreSqlServer::pool);
        }
        return postgres.dataSource(user, DATABASE, Map.of("socketTimeout", Long.toString(readTimeout.toSeconds())));
    }

    private static JdbcConnectionPool pool(String url) {
        PGConnectionPoolDataSource source = new PGConnectionPoolDataSource();
        source.setUrl(url);
        JdbcConnectionPool pool = JdbcConnectionPool.create(source);
        pool.setMaxConnections(Integer.MAX_VALUE);
        return pool;
    }

    private void closePools() {
        pools.values().forEach(JdbcConnectionPool::dispose);
        pools.clear();
    }

    @Override
    public void reset() {
        closePools();
        execute(
                superuser(),
                "DROP SCHEMA public CASCADE",
                "CREATE SCHEMA public AUTHORIZATION " + OWNER,
                "GRANT USAGE ON SCHEMA public TO public");
    }

    @Override
    public void close() {
        closePools();
        postgres.close();
    }
}
