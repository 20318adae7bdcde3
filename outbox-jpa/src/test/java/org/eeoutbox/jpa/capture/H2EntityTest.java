package org.eeoutbox.jpa.capture;

import java.sql.SQLException;
import java.util.UUID;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

@Tag("smoke")
class H2EntityTest extends EntityContract {

    private final JdbcDataSource source = new JdbcDataSource();

    H2EntityTest() {
        source.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }

    @AfterEach
    void drop() throws SQLException {
        execute("SHUTDOWN");
    }

    @Override
    DataSource owner() {
        return source;
    }

    @Override
    DataSource application() {
        return source;
    }

    @Override
    String enterTenant() {
        return "SET SCHEMA \"tenant\"";
    }
}
