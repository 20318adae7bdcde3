package org.eeoutbox.faults.relays;

import org.eeoutbox.lab.MariaDb;
import org.junit.jupiter.api.BeforeAll;

class MariaDbCancellationIT extends CancellationRace {

    @BeforeAll
    static void startDatabase() {
        MariaDb server = MariaDb.start();
        use(server, Sources.pooled(server.dataSource()));
    }
}
