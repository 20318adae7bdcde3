package org.eeoutbox.jpa.sequence;

import javax.sql.DataSource;
import org.eeoutbox.jpa.MySqlServer;
import org.junit.jupiter.api.AutoClose;

class MySqlSequenceIT extends SequenceContract {

    @AutoClose
    private final MySqlServer server = MySqlServer.start();

    @Override
    DataSource emptyDatabase() {
        return server.dataSource();
    }

    @Override
    DataSource as(String role) {
        return server.as(role);
    }
}
