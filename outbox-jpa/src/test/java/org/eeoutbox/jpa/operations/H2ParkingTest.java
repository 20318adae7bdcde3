package org.eeoutbox.jpa.operations;

import javax.sql.DataSource;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

@Tag("guard")
class H2ParkingTest extends TenantErasureContract {

    @AutoClose("dispose")
    private static final JdbcConnectionPool POOL = JdbcConnectionPool.create("jdbc:h2:mem:parking", "sa", "");

    @Override
    DataSource owner() {
        return POOL;
    }

    @Override
    DataSource asEraser() {
        return POOL;
    }

    @Override
    DataSource as(String role) {
        return POOL;
    }
}
