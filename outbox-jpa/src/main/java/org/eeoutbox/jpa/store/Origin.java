package org.eeoutbox.jpa.store;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Objects;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;

/**
 * Which outbox some tables belong to: no two were made at the same microsecond, and a copy is somewhere else. Only a copy
 * of all the server's files cannot be told from it.
 */
record Origin(Dialect dialect, TableNames names, String address, Made made) {

    record Made(Instant at, String place) {}

    /** That of the tables which a connection leads to; they have to be there. */
    static Origin of(Connection connection, Dialect dialect, TableNames names) throws SQLException {
        return new Origin(dialect, names, address(connection), made(connection, dialect, names));
    }

    private static String address(Connection connection) throws SQLException {
        DatabaseMetaData data = connection.getMetaData();
        return data.getURL() + ' ' + data.getUserName() + ' ' + connection.getCatalog() + ' ' + connection.getSchema();
    }

    static Made made(Connection connection, Dialect dialect, TableNames names) throws SQLException {
        String sql = "SELECT applied_at, " + dialect.place(names) + " AS place FROM outbox_schema WHERE version = 1";
        return Sql.verbatim(connection)
                .first(
                        row -> new Made(dialect.instant(row, row.findColumn("applied_at")), row.getString("place")),
                        dialect.text(names, sql))
                .orElse(null);
    }

    /** At the same address the tables may not be seen yet: whoever makes them may not have committed. */
    void requireSame(Connection relay) throws SQLException {
        if (!address(relay).equals(address) && !isSame(relay)) {
            throw new OutboxConfigurationException(
                    "outbox.relay.datasource points to a different outbox than the persistence"
                            + " unit's data source, or to none: events would be stored in one place and polled in another."
                            + " Name a data source of the same database, or leave the key out.");
        }
    }

    private boolean isSame(Connection another) throws SQLException {
        return Dialect.of(another).name().equals(dialect.name())
                && dialect.exists(another, names, "outbox_schema")
                && Objects.equals(made(another, dialect, names), made);
    }
}
