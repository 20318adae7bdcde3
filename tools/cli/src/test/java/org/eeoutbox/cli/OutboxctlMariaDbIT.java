package org.eeoutbox.cli;

import java.sql.Connection;
import java.sql.SQLException;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.MariaDb;
import org.junit.jupiter.api.BeforeAll;

class OutboxctlMariaDbIT extends OutboxctlServerContract {

    @BeforeAll
    static void start() throws SQLException {
        use(startWithPrivileges());
    }

    static MariaDb startWithPrivileges() throws SQLException {
        MariaDb server = MariaDb.start();
        try (Connection connection = server.dataSource().getConnection()) {
            // The server starts with privilege checks off, and roles need them.
            Sql sql = Sql.verbatim(connection);
            sql.execute("FLUSH PRIVILEGES");
            sql.execute("GRANT ALL ON *.* TO root@localhost IDENTIFIED BY '" + server.password()
                    + "', root@'127.0.0.1' IDENTIFIED BY '" + server.password() + "' WITH GRANT OPTION");
        }
        return server;
    }
}
