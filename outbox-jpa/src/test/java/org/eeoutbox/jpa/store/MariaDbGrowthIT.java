package org.eeoutbox.jpa.store;

import java.sql.SQLException;
import java.util.List;
import org.eeoutbox.jpa.DatabaseServer;
import org.eeoutbox.jpa.MariaDbServer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.junit.jupiter.api.AutoClose;

class MariaDbGrowthIT extends InnoDbGrowthContract {

    @AutoClose
    private static final DatabaseServer SERVER = MariaDbServer.start();

    @Override
    DatabaseServer server() {
        return SERVER;
    }

    @Override
    long rejectedInIndex(Sql sql) throws SQLException {
        List<Long> counts = sql.list(row -> row.getLong(2), "SHOW GLOBAL STATUS LIKE 'Handler_icp%'");
        long attempts = counts.get(0);
        long matches = counts.get(1);
        return attempts - matches;
    }
}
