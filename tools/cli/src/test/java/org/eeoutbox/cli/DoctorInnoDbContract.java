package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.DatabaseServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Provokes the findings of MariaDB and MySQL. */
abstract class DoctorInnoDbContract extends DoctorContract {

    private DatabaseServer server;

    void use(DatabaseServer started, String defaultRole) throws SQLException {
        server = started;
        install(server.jdbcUrl(), server.user(), server.password());
        script(run("schema print --roles").out());
        sql.execute("CREATE USER olga@'127.0.0.1' IDENTIFIED BY '" + server.password() + "'");
        sql.execute("GRANT outbox_operator TO olga@'127.0.0.1'");
        sql.execute(defaultRole + " olga@'127.0.0.1'");
        sql.execute("SET GLOBAL time_zone = '+05:00'");
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @Test
    void advisesOnTheGrantsOfOptionalFeatures() throws SQLException {
        setUp().doctorNamesTheGrantsThatAMigrationAndTheConsoleNeed();
    }

    @Test
    void findsMissingPrivileges() throws SQLException {
        assertOperatorPrivileges();
    }

    @Test
    void findsCountersThatNeverExpire() throws SQLException {
        if (server.product() == DatabaseProduct.MYSQL) {
            sql.execute("SET GLOBAL information_schema_stats_expiry = 0");
        }
        assertFindsCountersThatNeverExpire(
                "ANALYZE TABLE shop_aggregate;\nUPDATE mysql.innodb_table_stats SET n_rows = ROWS WHERE table_name = 'shop_aggregate';\nFLUSH TABLE shop_aggregate");
    }

    @Test
    void findsUnflushedCommits() throws SQLException {
        assertFoundAndFixed("durability", "innodb_flush_log_at_trx_commit", "2");
    }

    void assertFoundAndFixed(String check, String variable, String value) throws SQLException {
        sql.execute("SET GLOBAL " + variable + " = " + value);
        String finding = findings(check);
        assertThat(finding).startsWith("error " + variable + " is " + value);
        apply(finding);
        assertThat(findings(check)).isEmpty();
    }
}
