package org.eeoutbox.jpa.operations;

import javax.sql.DataSource;
import org.eeoutbox.jpa.MySqlServer;
import org.junit.jupiter.api.AutoClose;

class MySqlParkingIT extends ParkingContract {

    @AutoClose
    private static final MySqlServer SERVER = MySqlServer.start();

    @Override
    DataSource owner() {
        return SERVER.dataSource();
    }

    @Override
    DataSource as(String role) {
        return SERVER.as(role);
    }
}
