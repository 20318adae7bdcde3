package org.eeoutbox.faults.relays;

import org.eeoutbox.lab.MySql;
import org.junit.jupiter.api.BeforeAll;

class MySqlRelaysIT extends RelaysContract {

    @BeforeAll
    static void startDatabase() {
        MySql mySql = MySql.start();
        use(mySql, Sources.pooled(mySql.dataSource()));
    }
}
