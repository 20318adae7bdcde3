package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import javax.sql.DataSource;
import org.eeoutbox.jpa.MySqlServer;
import org.junit.jupiter.api.AutoClose;

class MySqlStepsIT extends ErasureContract {

    @AutoClose
    private static final MySqlServer SERVER = MySqlServer.start();

    @Override
    DataSource owner() {
        return SERVER.dataSource();
    }

    @Override
    DataSource asEraser() throws SQLException {
        tables.execute("GRANT outbox_operator TO outbox_eraser");
        return as("outbox_eraser");
    }

    @Override
    DataSource as(String role) {
        return SERVER.as(role);
    }
}
