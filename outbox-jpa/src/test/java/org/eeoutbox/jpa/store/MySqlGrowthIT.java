package org.eeoutbox.jpa.store;

import java.sql.SQLException;
import org.eeoutbox.jpa.DatabaseServer;
import org.eeoutbox.jpa.MySqlServer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.junit.jupiter.api.AutoClose;

class MySqlGrowthIT extends InnoDbGrowthContract {

    @AutoClose
    private static final DatabaseServer SERVER = MySqlServer.start();

    @Override
    DatabaseServer server() {
        return SERVER;
    }

    @Override
    long rejectedInIndex(Sql sql) throws SQLException {
        sql.execute("SET GLOBAL innodb_monitor_enable = module_icp");
        return sql.first(
                        row -> row.getLong(1),
                        "SELECT count FROM information_schema.innodb_metrics WHERE name = 'icp_no_match'")
                .orElseThrow();
    }
}
