package org.eeoutbox.jpa.operations;

import javax.sql.DataSource;
import org.eeoutbox.jpa.MySqlServer;
import org.junit.jupiter.api.AutoClose;

class MySqlStepsIT extends IncidentContract {

    @AutoClose
    private static final MySqlServer SERVER = MySqlServer.start();

    @Override
    DataSource owner() {
        return SERVER.owner();
    }

    @Override
    DataSource asEraser() {
        return SERVER.as("outbox_operator", "outbox_eraser");
    }

    @Override
    DataSource as(String role) {
        return SERVER.as(role);
    }
}
