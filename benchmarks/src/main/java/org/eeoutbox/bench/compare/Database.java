package org.eeoutbox.bench.compare;

import java.sql.Connection;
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
final class Database {

    private final PGSimpleDataSource source = new PGSimpleDataSource();
    private final Postgres server;
    private final String name;

    static Database of(Postgres server, String name) {
        return new Database(server, name);
    }

    private Database(Postgres server, String name) {
        this.server = server;
        this.name = name;
        source.setUrl("jdbc:postgresql://127.0.0.1:" + server.port() + "/" + name);
        source.setUser(server.user());
        source.setPassword(server.password());
    }

    static Database create(Postgres server, String name) throws SQLException {
        try (Connection connection = server.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE " + name);
        }
        Database database = new Database(server, name);
        database.execute(Payloads.sampleTable());
        return database;
    }

    /** Makes the outbox's tables as its users do. */
    Database withOutbox() throws SQLException {
        for (String script : OutboxScripts.of("postgresql")) {
            execute(script);
        }
        return this;
    }

    Statistics statistics() throws SQLException {
        return new Statistics(server.dataSource(), name);
    }

    String name() {
        return name;
    }

    /** The server's port. */
    int port() {
        return source.getPortNumbers()[0];
    }

    String url() {
        return source.getUrl();
    }

    DataSource source() {
        return source;
    }

    /** A new pool; the caller's to dispose of. */
    JdbcConnectionPool pool() {
        PGConnectionPoolDataSource pooled = new PGConnectionPoolDataSource();
        pooled.setUrl(source.getUrl());
        pooled.setUser(server.user());
        pooled.setPassword(server.password());
        return JdbcConnectionPool.create(pooled);
    }

    Connection connect() throws SQLException {
        return source.getConnection();
    }

    void execute(String sql) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    String text(String sql) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getString(1);
        }
    }

    /** Leaves nothing behind that the server would do during the next measurement. */
    void settle() throws SQLException {
        execute("VACUUM ANALYZE");
        execute("CHECKPOINT");
    }
}
