package org.eeoutbox.tests.tenants;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.cli.Outboxctl;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.OutboxScripts;
import org.eeoutbox.lab.Postgres;

/** The databases of one deployment. Reads invoices wherever a tenant's can be, the resolver's default included. */
record Databases(Postgres server, Style style) {
    static final String SHARED = "shop";

    /** The name and the password of a user to whom row-level security applies. */
    static final String RESTRICTED_USER = "shop";

    static final List<String> TENANTS = List.of("acme", "fallback", "globex", "hooli", "initech", "umbrella");

    private static final String INVOICE = "CREATE TABLE %s.invoice (id text PRIMARY KEY, tenant text, orderid bigint,"
            + " total numeric, number serial, tx bigint DEFAULT txid_current())";

    @SuppressWarnings("InlineFormatString") // A long template.
    private static final String ROW_SECURITY = """
            DROP ROLE IF EXISTS %1$s;
            CREATE ROLE %1$s LOGIN PASSWORD '%1$s';
            GRANT ALL ON SCHEMA public TO %1$s;
            CREATE TABLE prepared (tx bigint, tenant text);
            GRANT INSERT ON prepared TO %1$s;
            """;

    /** Also ends the connections of the server's pools, with whatever state an earlier deployment has left in them. */
    void recreate() {
        recreate(SHARED);
        execute(SHARED, INVOICE.formatted("public"));
        if (style == Style.ROW_SECURITY) {
            execute(SHARED, ROW_SECURITY.formatted(RESTRICTED_USER));
            Pages.blocks("topics/tenants.md", "Row-level security", "sql").forEach(script -> execute(SHARED, script));
        }
        for (String tenant : TENANTS) {
            if (style == Style.SCHEMA) {
                execute(SHARED, "CREATE SCHEMA " + tenant + "; " + INVOICE.formatted(tenant));
            } else if (style == Style.DATABASE) {
                recreate(tenant);
                execute(tenant, INVOICE.formatted("public"));
            }
        }
    }

    private void recreate(String database) {
        execute("postgres", "DROP DATABASE IF EXISTS " + database + " WITH (FORCE)");
        execute("postgres", "CREATE DATABASE " + database);
    }

    void createOutbox(String database) {
        OutboxScripts.of("postgresql").forEach(script -> execute(database, script));
    }

    /** The database with a tenant's outbox tables. */
    String storeOf(String tenant) {
        return style == Style.DATABASE ? tenant : SHARED;
    }

    /** An order's invoices as "tenant total", by tenant and then in the order of their insertion. */
    List<String> invoices(long order) {
        return invoices("total::int", "orderid = " + order);
    }

    /** Each matching invoice as its tenant, a blank and a column. The tenant is the place in which the row was found. */
    List<String> invoices(String column, String condition) {
        String query = "SELECT concat(%s, ' ', " + column + ") FROM %s.invoice WHERE " + condition
                + " ORDER BY tenant, number";
        List<String> found = new ArrayList<>(strings(SHARED, query.formatted("tenant", "public")));
        for (String tenant : TENANTS) {
            if (style == Style.SCHEMA) {
                found.addAll(strings(SHARED, query.formatted("'" + tenant + "'", tenant)));
            } else if (style == Style.DATABASE) {
                found.addAll(strings(tenant, query.formatted("'" + tenant + "'", "public")));
            }
        }
        return found;
    }

    void pause(String database, String channel, boolean paused) {
        execute(
                database,
                "UPDATE outbox_channel SET paused_since = " + (paused ? "now()" : "NULL") + " WHERE channel = '"
                        + channel + "'");
    }

    void outboxctl(String database, String arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Outboxctl.class.getName()));
        command.addAll(List.of(arguments.split(" ", -1)));
        command.addAll(List.of("--url", "postgres://postgres:postgres@127.0.0.1:" + server.port() + "/" + database));
        Command.run(Path.of("target"), command);
    }

    static String url(Postgres server, String database) {
        return "jdbc:postgresql://127.0.0.1:" + server.port() + "/" + database;
    }

    void execute(String database, String sql) {
        try (Connection connection = connect(database);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    List<String> strings(String database, String query) {
        try (Connection connection = connect(database);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private Connection connect(String database) throws SQLException {
        return DriverManager.getConnection(url(server, database), server.user(), server.password());
    }
}
