package org.eeoutbox.tests.ordinary;

import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MySql;

/** Payara on MySQL. */
class MySqlIT extends PayaraIT {
    @Override
    DatabaseServer startDatabase() {
        return MySql.start();
    }
}
