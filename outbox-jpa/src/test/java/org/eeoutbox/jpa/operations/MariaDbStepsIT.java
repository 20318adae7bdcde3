package org.eeoutbox.jpa.operations;

import javax.sql.DataSource;
import org.eeoutbox.jpa.MariaDbServer;
import org.junit.jupiter.api.AutoClose;

class MariaDbStepsIT extends IncidentContract {

    @AutoClose
    private static final MariaDbServer SERVER = MariaDbServer.start();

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
