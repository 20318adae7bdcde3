package org.eeoutbox.jpa.operations;

import javax.sql.DataSource;
import org.eeoutbox.jpa.MySqlServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

class MySqlOperationsIT extends BulkContract {

    private static MySqlServer mySql;

    @BeforeAll
    static void start() {
        mySql = MySqlServer.start();
    }

    @AfterAll
    static void stop() {
        mySql.close();
    }

    @Override
    DataSource dataSource() {
        return mySql.owner();
    }

    @Override
    String waitingSessions() {
        return "SELECT COUNT(*) FROM information_schema.innodb_trx WHERE trx_state = 'LOCK WAIT'";
    }

    @Override
    DataSource ofOperators() {
        return mySql.as("outbox_operator");
    }
}
