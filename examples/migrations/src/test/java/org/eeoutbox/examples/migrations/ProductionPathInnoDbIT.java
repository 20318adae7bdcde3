package org.eeoutbox.examples.migrations;

import org.eeoutbox.lab.MariaDb;
import org.eeoutbox.lab.MySql;
import org.junit.jupiter.api.Test;

class ProductionPathInnoDbIT {

    @Test
    void mariadb() throws Exception {
        try (MariaDb server = MariaDb.start()) {
            server.checkPrivileges();
            new ProductionPath(server).verify();
        }
    }

    @Test
    void mysql() throws Exception {
        try (MySql server = MySql.start()) {
            new ProductionPath(server).verify();
        }
    }
}
