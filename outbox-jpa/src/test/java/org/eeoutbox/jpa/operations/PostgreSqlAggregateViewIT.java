package org.eeoutbox.jpa.operations;

import java.sql.Connection;
import java.sql.SQLException;
import org.eeoutbox.jpa.DatabaseServer;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.junit.jupiter.api.AutoClose;

class PostgreSqlAggregateViewIT extends ServerAggregateViewContract {

    @AutoClose
    private static final PostgreSqlServer SERVER = PostgreSqlServer.start();

    @Override
    DatabaseServer server() {
        return SERVER;
    }

    @Override
    String newId() {
        return "gen_random_uuid()";
    }

    @Override
    String analyze(String tables) {
        return "ANALYZE " + tables;
    }

    @Override
    long rowsRead(Connection connection) throws SQLException {
        return Sql.verbatim(connection)
                .first(
                        row -> row.getLong(1),
                        "SELECT SUM(pg_stat_get_xact_tuples_returned(oid) + pg_stat_get_xact_tuples_fetched(oid)) FROM pg_class"
                                + " WHERE relname LIKE 'outbox%'")
                .orElseThrow();
    }
}
