package org.eeoutbox.jpa.sequence;

import javax.sql.DataSource;
import org.eeoutbox.jpa.MariaDbServer;
import org.junit.jupiter.api.AutoClose;

class MariaDbSequenceIT extends SequenceContract {

    @AutoClose
    private final MariaDbServer server = MariaDbServer.start();

    @Override
    DataSource emptyDatabase() {
        return server.dataSource();
    }

    @Override
    DataSource as(String role) {
        return server.as(role);
    }
}
