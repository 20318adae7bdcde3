package org.eeoutbox.faults;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.DatabaseServer;
import org.jspecify.annotations.NullMarked;

/** The sessions of a database server's other clients. Thread-safe. */
@NullMarked
final class Sessions {

    private static final int ER_NO_SUCH_THREAD = 1094;

    private static final String POSTGRESQL_CLIENTS =
            "SELECT pid FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()";
    private static final String INNODB_CLIENTS =
            "SELECT id FROM information_schema.processlist WHERE db = DATABASE() AND id <> CONNECTION_ID()";

    private final DataSource database;
    private final boolean postgreSql;

    Sessions(DatabaseServer server) {
        this.database = server.dataSource();
        this.postgreSql = server.product() == DatabaseProduct.POSTGRESQL;
    }

    /** How many are within a transaction. InnoDB refreshes its view only if nobody has read it for 100 ms. */
    int openTransactions() throws SQLException {
        String sql = postgreSql
                ? POSTGRESQL_CLIENTS + " AND xact_start IS NOT NULL"
                : INNODB_CLIENTS + " AND id IN (SELECT trx_mysql_thread_id FROM information_schema.innodb_trx)";
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            return ids(statement, sql).size();
        }
    }

    /** Ends every second one, unless it has just ended by itself. */
    void terminateHalf() throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            List<Long> ids = ids(statement, (postgreSql ? POSTGRESQL_CLIENTS : INNODB_CLIENTS) + " ORDER BY 1");
            for (int i = 1; i < ids.size(); i += 2) {
                long id = ids.get(i);
                try {
                    statement.execute(postgreSql ? "SELECT pg_terminate_backend(" + id + ")" : "KILL " + id);
                } catch (SQLException e) {
                    if (e.getErrorCode() != ER_NO_SUCH_THREAD) {
                        throw e;
                    }
                }
            }
        }
    }

    private static List<Long> ids(Statement statement, String sql) throws SQLException {
        List<Long> ids = new ArrayList<>();
        try (ResultSet row = statement.executeQuery(sql)) {
            while (row.next()) {
                ids.add(row.getLong(1));
            }
        }
        return ids;
    }
}
