package org.eeoutbox.jpa.store;

import java.sql.Connection;
import java.sql.SQLException;
import org.eeoutbox.jpa.DatabaseServer;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;

abstract class InnoDbGrowthContract extends GrowthContract {

    /** The handlers do not count the entries that a condition rejects inside the index. */
    @Override
    long rowsRead() {
        try (Connection connection = server().superuser().getConnection()) {
            Sql sql = Sql.verbatim(connection);
            return sql.list(row -> row.getLong(2), "SHOW GLOBAL STATUS LIKE 'Handler_read%'").stream()
                            .mapToLong(Long::longValue)
                            .sum()
                    + rejectedInIndex(sql);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    abstract long rejectedInIndex(Sql sql) throws SQLException;

    @Override
    String randomId(Dialect dialect) {
        return dialect.uuidParameter().replace("?", "UUID()");
    }

    @Override
    void analyze(String table) {
        DatabaseServer.execute(server().superuser(), "ANALYZE TABLE " + table);
    }
}
