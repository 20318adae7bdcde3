package org.eeoutbox.tests.ordinary;

import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MySql;
import org.junit.jupiter.api.Tag;

/** Payara on MySQL. */
@Tag("full")
class MySqlIT extends PayaraIT {
    @Override
    DatabaseServer startDatabase() {
        return MySql.start();
    }
}
