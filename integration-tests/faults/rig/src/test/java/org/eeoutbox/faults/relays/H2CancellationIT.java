package org.eeoutbox.faults.relays;

import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.BeforeAll;

class H2CancellationIT extends CancellationRace {

    @BeforeAll
    static void startDatabase() {
        JdbcConnectionPool pool = JdbcConnectionPool.create("jdbc:h2:mem:cancellation;LOCK_TIMEOUT=30000", "sa", "");
        pool.setMaxConnections(30);
        use(pool::dispose, pool);
    }
}
