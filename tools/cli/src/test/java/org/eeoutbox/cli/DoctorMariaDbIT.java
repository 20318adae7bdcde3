package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class DoctorMariaDbIT extends DoctorInnoDbContract {

    @BeforeAll
    void start() throws SQLException {
        use(OutboxctlMariaDbIT.startWithPrivileges(), "SET DEFAULT ROLE outbox_operator FOR");
        // A new server opens the database "test" to everyone.
        sql.execute("REVOKE ALL ON test.* FROM PUBLIC");
    }

    @Test
    void findsSnapshotIsolation() throws SQLException {
        sql.execute("SET GLOBAL innodb_snapshot_isolation = ON");
        assertThat(findings("isolation")).contains("rolled back", "READ COMMITTED");
        sql.execute("SET GLOBAL innodb_snapshot_isolation = OFF");
    }
}
