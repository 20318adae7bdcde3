package org.eeoutbox.jpa.capture;

import java.sql.SQLException;
import javax.sql.DataSource;
import org.eeoutbox.jpa.InnoDbServer;
import org.junit.jupiter.api.AfterEach;

/** The entity on MariaDB and MySQL. */
abstract class InnoDbEntityContract extends EntityContract {

    private final InnoDbServer server;

    InnoDbEntityContract(InnoDbServer server) {
        this.server = server;
    }

    @AfterEach
    void drop() throws SQLException {
        execute("DROP DATABASE IF EXISTS tenant");
        server.close();
    }

    @Override
    DataSource owner() {
        return server.dataSource();
    }

    @Override
    DataSource application() {
        return server.as("outbox_application");
    }

    @Override
    String enterTenant() {
        return "USE tenant";
    }
}
