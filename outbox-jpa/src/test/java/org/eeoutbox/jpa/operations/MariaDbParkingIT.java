package org.eeoutbox.jpa.operations;

import javax.sql.DataSource;
import org.eeoutbox.jpa.MariaDbServer;
import org.junit.jupiter.api.AutoClose;

class MariaDbParkingIT extends ParkingContract {

    @AutoClose
    private static final MariaDbServer SERVER = MariaDbServer.start();

    @Override
    DataSource owner() {
        return SERVER.dataSource();
    }

    @Override
    DataSource as(String role) {
        return SERVER.as(role);
    }
}
