package org.eeoutbox.tests.serverdefaults;

import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MySql;
import org.junit.jupiter.api.Tag;

/**
 * Payara on MySQL. Only InnoDB's timeout ends the deadlock of a batch with a singleton's lock, once for each of a channel's
 * threads. With the default of 50 seconds, {@link Channel#CALLS_SINGLETON} would need up to ten minutes.
 */
@Tag("full")
class MySqlIT extends PayaraIT {
    @Override
    DatabaseServer startDatabase() {
        return MySql.start("--innodb-lock-wait-timeout=5");
    }
}
