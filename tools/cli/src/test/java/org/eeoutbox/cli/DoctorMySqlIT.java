package org.eeoutbox.cli;

import java.sql.SQLException;
import org.eeoutbox.lab.MySql;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class DoctorMySqlIT extends DoctorInnoDbContract {

    @BeforeAll
    void start() throws SQLException {
        use(MySql.start(), "SET DEFAULT ROLE ALL TO");
    }

    @Test
    void findsUnsafeBinaryLogSettings() throws SQLException {
        assertFoundAndFixed("durability", "sync_binlog", "0");
        assertFoundAndFixed("isolation", "binlog_format", "STATEMENT");
    }
}
