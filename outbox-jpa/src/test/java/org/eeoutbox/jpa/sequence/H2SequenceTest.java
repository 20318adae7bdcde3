package org.eeoutbox.jpa.sequence;

import java.util.UUID;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;

class H2SequenceTest extends SequenceContract {

    private final JdbcDataSource source = new JdbcDataSource();

    @Override
    DataSource emptyDatabase() {
        source.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";LOCK_TIMEOUT=60000");
        return source;
    }

    @Override
    DataSource as(String role) {
        return source;
    }

    @Override
    String waitingCapture() {
        return "SELECT 1 FROM information_schema.sessions WHERE blocker_id IS NOT NULL";
    }
}
