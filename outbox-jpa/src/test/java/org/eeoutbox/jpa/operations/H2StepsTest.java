package org.eeoutbox.jpa.operations;

import javax.sql.DataSource;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

@Tag("full")
class H2StepsTest extends IncidentContract {

    @AutoClose("dispose")
    private static final JdbcConnectionPool POOL = JdbcConnectionPool.create("jdbc:h2:mem:steps", "sa", "");

    @Override
    DataSource owner() {
        return POOL;
    }

    @Override
    DataSource asEraser() {
        return POOL;
    }

    @Override
    boolean hasRoles() {
        return false;
    }

    @Override
    DataSource as(String role) {
        return POOL;
    }
}
