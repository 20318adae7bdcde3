package org.eeoutbox.simulation.host;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.eeoutbox.jpa.dialect.DatabaseErrors;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MySql;

/** The outbox tables and a table of effects on a server, with a user for the nodes and one for operators, as in roles.sql. */
public final class ProductionDatabase implements AutoCloseable {

    private static final String PASSWORD = "secret";
    private static final int MAX_ATTEMPTS = 5;

    private final DatabaseServer server;
    private final boolean mySql;
    public final Schema schema;
    public final String nodesUrl;
    public final Database nodes;
    public final DataSource operator;
    public final DataSource eraser;

    /** Closes the server with itself. */
    public ProductionDatabase(DatabaseServer server) throws SQLException {
        this(server, "");
    }

    /** The same with more parameters for the nodes' JDBC URL, such as {@code &socketTimeout=2}. */
    public ProductionDatabase(DatabaseServer server, String parameters) throws SQLException {
        this.server = server;
        this.mySql = server.product() == DatabaseProduct.MYSQL;
        schema = new Schema(server.dataSource(), Schema.Mode.CREATE, TableNames.DEFAULT);
        String roles = new Scripts(schema.dialect(), TableNames.DEFAULT)
                .source("roles")
                .orElseThrow();
        execute(mySql ? roles.replaceAll("(?m)^--.*", "").split(";\n", 0) : new String[] {roles});
        String id = mySql ? "AUTO_INCREMENT PRIMARY KEY" : "GENERATED ALWAYS AS IDENTITY";
        execute(
                "CREATE TABLE effect (name varchar(200), id bigint " + id + ")",
                "GRANT INSERT ON effect TO outbox_application");
        nodesUrl = user("shop", "outbox_application, outbox_relay") + parameters;
        nodes = new Database(nodesUrl);
        operator = unpooled(user("oncall", "outbox_operator"));
        eraser = unpooled(user("privacy", "outbox_operator, outbox_eraser"));
    }

    private String user(String name, String roles) throws SQLException {
        if (mySql) {
            String account = name + "@'127.0.0.1'";
            execute(
                    "CREATE USER " + account + " IDENTIFIED BY '" + PASSWORD + "'",
                    "GRANT " + roles + " TO " + account,
                    "SET DEFAULT ROLE ALL TO " + account);
        } else {
            execute("CREATE USER " + name + " PASSWORD '" + PASSWORD + "' IN ROLE " + roles);
        }
        return server.jdbcUrl() + "?user=" + name + "&password=" + PASSWORD + (mySql ? "&" + MySql.WITHOUT_TLS : "");
    }

    private static DataSource unpooled(String url) {
        return Proxies.of(DataSource.class, (method, arguments) -> DriverManager.getConnection(url));
    }

    /** As the owner, each in its own transaction. */
    public void execute(String... statements) throws SQLException {
        try (Connection connection = server.dataSource().getConnection()) {
            for (String statement : statements) {
                executeDespiteDeadlocks(connection, statement);
            }
        }
    }

    /** A test's update of a whole table locks its rows in another order than a running relay does. */
    private static void executeDespiteDeadlocks(Connection connection, String statement) throws SQLException {
        for (int attempt = 1; ; attempt++) {
            try {
                Sql.verbatim(connection).execute(statement);
                return;
            } catch (SQLException e) {
                if (attempt == MAX_ATTEMPTS || !DatabaseErrors.advisesRetry(e)) {
                    throw e;
                }
            }
        }
    }

    /** The first column, as the owner reads it. */
    public List<String> strings(String query, Object... parameters) throws SQLException {
        try (Connection connection = server.dataSource().getConnection()) {
            return schema.context().on(connection).strings(query, parameters);
        }
    }

    @Override
    public void close() {
        nodes.close();
        server.close();
    }
}
