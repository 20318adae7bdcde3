package org.eeoutbox.jpa.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.h2.jdbcx.JdbcConnectionPool;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("guard")
class H2RetentionTest extends SharedTablesContract {

    private static JdbcConnectionPool pool;

    private DataSource relaySource = pool;

    @BeforeAll
    static void open() {
        pool = JdbcConnectionPool.create("jdbc:h2:mem:retention;DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=20000", "sa", "");
    }

    @AfterAll
    static void close() {
        pool.dispose();
    }

    @Override
    DataSource dataSource() {
        return pool;
    }

    @Override
    DataSource ofRelay() {
        return relaySource;
    }

    /** The lock is held throughout, so a longer timeout would only be waited out. */
    @Test
    @Override
    void aLockedRowKeepsNoOtherTableFromBeingCleaned() throws SQLException {
        JdbcDataSource impatient = new JdbcDataSource();
        impatient.setURL("jdbc:h2:mem:retention;LOCK_TIMEOUT=100");
        impatient.setUser("sa");
        relaySource = impatient;
        super.aLockedRowKeepsNoOtherTableFromBeingCleaned();
    }

    /** As where the relay's data source was away at start, and then leads elsewhere. */
    @Test
    void nothingGoesFromAnotherOutbox() throws SQLException {
        JdbcConnectionPool another =
                JdbcConnectionPool.create("jdbc:h2:mem:another-retention;DB_CLOSE_DELAY=-1", "sa", "");
        try (Connection connection = another.getConnection();
                Statement statement = connection.createStatement()) {
            new Schema(another, Schema.Mode.CREATE, TableNames.DEFAULT).dialect();
            statement.execute("INSERT INTO outbox_inbox (consumer, event_id, processed_at) VALUES ('billing', '1',"
                    + " TIMESTAMP WITH TIME ZONE '2020-01-01 00:00:00+00')");
            Retention retention = new Retention(
                    another,
                    new Schema(pool, Schema.Mode.VALIDATE, TableNames.DEFAULT),
                    new RetentionPeriods(Duration.ofDays(1), Duration.ofDays(30), Duration.ofDays(3)),
                    List.of(),
                    System::nanoTime);
            assertThatThrownBy(retention::run).isInstanceOf(OutboxConfigurationException.class);
            try (ResultSet row = statement.executeQuery("SELECT COUNT(*) FROM outbox_inbox")) {
                row.next();
                assertThat(row.getInt(1)).isEqualTo(1);
            }
        } finally {
            another.dispose();
        }
    }
}
