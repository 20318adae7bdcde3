package org.eeoutbox.cli;

import java.sql.SQLException;
import org.eeoutbox.lab.MariaDb;
import org.junit.jupiter.api.BeforeAll;

class OutboxctlMariaDbIT extends OutboxctlServerContract {

    @BeforeAll
    static void start() throws SQLException {
        use(MariaDb.start());
    }
}
