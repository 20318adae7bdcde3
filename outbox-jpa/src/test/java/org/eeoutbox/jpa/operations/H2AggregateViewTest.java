package org.eeoutbox.jpa.operations;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.eeoutbox.jpa.DatabaseServer;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.store.TableNames;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

@Tag("smoke")
class H2AggregateViewTest extends AggregateViewContract {

    @AutoClose("dispose")
    private static final JdbcConnectionPool POOL = JdbcConnectionPool.create("jdbc:h2:mem:aggregate-view", "sa", "");

    @Override
    void install() {
        DatabaseServer.execute(POOL, "DROP ALL OBJECTS");
        try (Connection connection = POOL.getConnection()) {
            Scripts scripts = new Scripts(Dialect.of(connection), TableNames.DEFAULT);
            for (int version = 1; version <= scripts.latest(); version++) {
                DatabaseServer.execute(POOL, scripts.statements(version).toArray(String[]::new));
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    DataSource owner() {
        return POOL;
    }

    @Override
    DataSource as(String role) {
        return POOL;
    }
}
