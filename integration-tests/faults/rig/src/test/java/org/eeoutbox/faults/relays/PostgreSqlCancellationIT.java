package org.eeoutbox.faults.relays;

import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.BeforeAll;

class PostgreSqlCancellationIT extends CancellationRace {

    @BeforeAll
    static void startDatabase() {
        Postgres server = Postgres.builder().fsync(false).start();
        use(server, Sources.pooled(server.dataSource()));
    }
}
