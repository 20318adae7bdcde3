package org.eeoutbox.bench.contenders;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.eeoutbox.bench.kit.Payloads;
import org.eeoutbox.lab.OutboxScripts;
import org.eeoutbox.lab.Postgres;
import org.h2.jdbcx.JdbcConnectionPool;
import org.postgresql.ds.PGConnectionPoolDataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** A contender's own database. */
public final class Database {

    private final PGSimpleDataSource source = new PGSimpleDataSource();
    private final Postgres server;
    private final String name;
    private final int contenderPort;

    public static Database of(Postgres server, String name) {
        return new Database(server, name, server.port());
    }

    private Database(Postgres server, String name, int contenderPort) {
        this.contenderPort = contenderPort;
        this.server = server;
        this.name = name;
        source.setUrl("jdbc:postgresql://127.0.0.1:" + server.port() + "/" + name);
        source.setUser(server.user());
        source.setPassword(server.password());
    }

    public static Database create(Postgres server, String name) throws SQLException {
        try (Connection connection = server.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE " + name);
        }
        Database database = of(server, name);
        database.execute(Payloads.sampleTable());
        return database;
    }

    /** Makes the outbox's tables as its users do, unless they exist. */
    public Database withOutbox() throws SQLException {
        if (text("SELECT to_regclass('outbox_schema')") != null) {
            return this;
        }
        for (String script : OutboxScripts.of("postgresql")) {
            execute(script);
        }
        return this;
    }

    public Statistics statistics() throws SQLException {
        return new Statistics(server.dataSource(), name);
    }

    public String name() {
        return name;
    }

    /** This database, for a contender that connects through another port. */
    Database through(int port) {
        return new Database(server, name, port);
    }

    /** The port to which the contender connects. */
    public int port() {
        return contenderPort;
    }

    /** The contender's URL. */
    String url() {
        PGSimpleDataSource routed = new PGSimpleDataSource();
        routed.setUrl(source.getUrl());
        routed.setPortNumbers(new int[] {contenderPort});
        return routed.getUrl();
    }

    Connection connectAsContender() throws SQLException {
        return DriverManager.getConnection(url(), server.user(), server.password());
    }

    public DataSource source() {
        return source;
    }

    /** A new pool; the caller's to dispose of. */
    public JdbcConnectionPool pool() {
        PGConnectionPoolDataSource pooled = new PGConnectionPoolDataSource();
        pooled.setUrl(source.getUrl());
        pooled.setUser(server.user());
        pooled.setPassword(server.password());
        return JdbcConnectionPool.create(pooled);
    }

    public Connection connect() throws SQLException {
        return source.getConnection();
    }

    public void execute(String sql) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    public String text(String sql) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getString(1);
        }
    }

    /** Leaves nothing behind that the server would do during the next measurement. */
    public void settle() throws SQLException {
        execute("VACUUM ANALYZE");
        execute("CHECKPOINT");
    }
}
