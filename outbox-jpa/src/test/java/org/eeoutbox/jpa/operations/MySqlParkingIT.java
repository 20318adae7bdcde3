package org.eeoutbox.jpa.operations;

import javax.sql.DataSource;
import org.eeoutbox.jpa.MySqlServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("guards-only")
class MySqlParkingIT extends TenantErasureContract {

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

    @Test
    @Tag("guard")
    void aReadOnlyDatabaseIsUnavailableToConsumers() {
        assertAvailableUnless(SERVER.superuser(), "SET GLOBAL read_only = ON", "SET GLOBAL read_only = OFF");
    }
}
