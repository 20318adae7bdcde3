package org.eeoutbox.jpa.capture;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import javax.sql.DataSource;
import org.eeoutbox.jpa.jdbc.Sql;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;

class H2ScheduleTest extends ScheduleContract {

    private final JdbcDataSource source = new JdbcDataSource();

    H2ScheduleTest() {
        source.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=30000");
    }

    @AfterEach
    void drop() throws SQLException {
        try (Connection connection = source.getConnection()) {
            Sql.verbatim(connection).execute("SHUTDOWN");
        }
    }

    @Override
    DataSource owner() {
        return source;
    }

    @Override
    DataSource as(String role) {
        return source;
    }
}
