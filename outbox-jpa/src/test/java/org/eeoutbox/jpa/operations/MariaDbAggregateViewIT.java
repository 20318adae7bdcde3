package org.eeoutbox.jpa.operations;

import java.sql.Connection;
import java.sql.SQLException;
import org.eeoutbox.jpa.DatabaseServer;
import org.eeoutbox.jpa.MariaDbServer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.junit.jupiter.api.AutoClose;

class MariaDbAggregateViewIT extends ServerAggregateViewContract {

    @AutoClose
    private static final MariaDbServer SERVER = MariaDbServer.start();

    @Override
    DatabaseServer server() {
        return SERVER;
    }

    @Override
    String newId() {
        return "UUID()";
    }

    @Override
    String analyze(String tables) {
        return "ANALYZE TABLE " + tables;
    }

    @Override
    long rowsRead(Connection connection) throws SQLException {
        return Sql.verbatim(connection).list(row -> row.getLong(2), "SHOW SESSION STATUS LIKE 'Handler_read%'").stream()
                .mapToLong(Long::longValue)
                .sum();
    }
}
