package org.eeoutbox.faults.relays;

import org.eeoutbox.lab.MySql;
import org.junit.jupiter.api.BeforeAll;

class MySqlCancellationIT extends CancellationRace {

    @BeforeAll
    static void startDatabase() {
        MySql server = MySql.start("--sync-binlog=0", "--innodb-flush-log-at-trx-commit=0");
        use(server, Sources.pooled(server.dataSource()));
    }
}
