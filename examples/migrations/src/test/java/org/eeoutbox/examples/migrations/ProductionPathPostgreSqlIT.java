package org.eeoutbox.examples.migrations;

import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.Test;

class ProductionPathPostgreSqlIT {

    @Test
    void leadsFromAnEmptyServerToWorkingRoles() throws Exception {
        try (Postgres server = Postgres.start()) {
            new ProductionPath(server).verify();
        }
    }
}
