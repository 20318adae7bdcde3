package org.eeoutbox.faults.relays;

import org.eeoutbox.lab.MariaDb;
import org.junit.jupiter.api.BeforeAll;

class MariaDbRelaysIT extends RelaysContract {

    @BeforeAll
    static void startDatabase() {
        MariaDb mariaDb = MariaDb.start();
        use(mariaDb, mariaDb.dataSource());
    }
}
