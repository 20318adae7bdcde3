package org.eeoutbox.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MySqlIT {

    @Test
    void runsTheChosenVersionAndRecoversFromACrash() throws SQLException {
        try (MySql mySql = MySql.start()) {
            try (Connection connection = DriverManager.getConnection(mySql.jdbcUrl(), mySql.user(), mySql.password());
                    Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery("SELECT @@version, @@transaction_isolation, @@time_zone")) {
                row.next();
                assertThat(row.getString(1)).startsWith(System.getProperty("outbox.tests.mysql", "8.4") + ".");
                assertThat(row.getString(2)).isEqualTo("REPEATABLE-READ");
                assertThat(row.getString(3)).isEqualTo("-08:00");
            }
            CrashRecovery.assertOnlyCommitsSurvive(mySql);
        }
    }

    @Test
    void namesTheScriptIfItIsNotInstalled(@TempDir Path cache) {
        assertThatIllegalStateException()
                .isThrownBy(() -> MySql.program(cache, "9"))
                .withMessageEndingWith("run bin/install-mysql 9");
    }

    @Test
    void rejectsAnUnknownVersion(@TempDir Path cache) {
        assertThatIllegalStateException()
                .isThrownBy(() -> MySql.program(cache, "5.7"))
                .withMessage("outbox.tests.mysql takes 8.4 or 9, not '5.7'");
    }
}
