package org.eeoutbox.cli;

import java.sql.SQLException;
import org.eeoutbox.lab.MySql;
import org.junit.jupiter.api.BeforeAll;

class OutboxctlMySqlIT extends OutboxctlServerContract {

    @BeforeAll
    static void start() throws SQLException {
        use(MySql.start());
    }
}
