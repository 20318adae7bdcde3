package org.eeoutbox.tests.serverdefaults;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import javax.sql.DataSource;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.operations.OutboxOperations;

/** The database of one application. */
final class Database {
    private static final String POSTGRESQL_PROCEDURE = """
            CREATE PROCEDURE serialization_failure(event integer) LANGUAGE plpgsql
            AS 'BEGIN RAISE serialization_failure; END'
            """;

    private static final String MYSQL_PROCEDURE =
            "CREATE PROCEDURE serialization_failure(event integer) SIGNAL SQLSTATE '40001'";

    /**
     * MySQL's rows do not show which transaction has written them, so this records the Performance Schema's id for it.
     * Connections share a cached trigger, and with the function in the WHERE clause only one of them finds its row.
     */
    private static final String MYSQL_TRIGGER = """
            CREATE TRIGGER inbox_transaction AFTER INSERT ON outbox_inbox FOR EACH ROW
            BEGIN
              DECLARE own_thread bigint unsigned DEFAULT PS_CURRENT_THREAD_ID();
              INSERT INTO inbox_transaction SELECT NEW.consumer, CONCAT(thread_id, ' ', event_id)
              FROM performance_schema.events_transactions_current WHERE thread_id = own_thread;
            END
            """;

    final DatabaseServer server;
    private final String name;

    Database(DatabaseServer server, String name) throws SQLException {
        this.server = server;
        this.name = name;
        try (Connection connection = server.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE " + name);
        }
    }

    boolean isPostgres() {
        return server.product() == DatabaseProduct.POSTGRESQL;
    }

    String url() {
        return server.jdbcUrl().replaceFirst("\\w+$", name) + (isPostgres() ? "" : "?" + MySql.NO_CLIENT_CERTIFICATE);
    }

    /** Adds the first rows, and what no entity maps, to the tables that the deployment has created. */
    void fill() throws IOException, SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            for (String sql : Files.readString(Path.of("../server-defaults/src/test/resources/shop.sql"))
                    .strip()
                    .split(";\\s*+(?!$)", -1)) {
                statement.execute(sql);
            }
            statement.execute(isPostgres() ? POSTGRESQL_PROCEDURE : MYSQL_PROCEDURE);
            if (!isPostgres()) {
                statement.execute("CREATE TABLE inbox_transaction (consumer varchar(255), id varchar(50))");
                statement.execute(MYSQL_TRIGGER);
            }
        }
    }

    /** For each of a consumer's events, the transaction that has committed its effect and its row in the inbox. */
    List<String> transactions(Channel channel) {
        String ids = isPostgres() ? "xmin FROM outbox_inbox" : "id FROM inbox_transaction";
        return rows("SELECT " + ids + " WHERE consumer = '" + channel.id() + "'");
    }

    /** Each row's columns, separated by spaces. */
    List<String> rows(String query) {
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(query)) {
            List<String> rows = new ArrayList<>();
            while (result.next()) {
                StringJoiner row = new StringJoiner(" ");
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    row.add(result.getString(column));
                }
                rows.add(row.toString());
            }
            return rows;
        } catch (SQLException e) {
            throw new IllegalStateException(query, e);
        }
    }

    /** As outboxctl has them. */
    OutboxOperations operations() {
        DataSource source = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DataSource.class},
                (proxy, method, arguments) -> connect());
        return new OperationsDatabase(source, new Schema(source, Schema.Mode.VALIDATE, TableNames.DEFAULT)).as("olga");
    }

    private Connection connect() throws SQLException {
        return DriverManager.getConnection(url(), server.user(), server.password());
    }
}
