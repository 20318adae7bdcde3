package org.eeoutbox.jpa.retention;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import javax.sql.DataSource;
import org.eeoutbox.jpa.store.LocalTransaction;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;

/** Short local transactions, of which usually one at a time runs on all nodes together. */
final class Transactions {

    private static final String ALONE =
            "SELECT version, %s, %s FROM outbox_schema WHERE version = %s FOR UPDATE SKIP LOCKED";

    /** Who has locked an old row may keep it for long; the others of its table wait then, and the other tables do not. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

    /** An archive may take its time with one batch. */
    private static final Duration LONGEST_STANDSTILL = Duration.ofMinutes(5);

    private final DataSource dataSource;
    private final Schema schema;
    private final int row;

    /** Those who work one at a time lock the same row of outbox_schema, by its version. */
    Transactions(DataSource dataSource, Schema schema, int row) {
        this.dataSource = dataSource;
        this.schema = schema;
        this.row = row;
    }

    TableNames names() {
        return schema.names();
    }

    PreparedStatement prepare(Connection connection, String sql) throws SQLException {
        return connection.prepareStatement(schema.text(sql));
    }

    /** Runs the work and commits it; empty if another node is at it. */
    <T> Optional<T> alone(LocalTransaction.Work<T> work) throws SQLException {
        return run(connection -> {
            boolean mine;
            String limit = schema.dialect().standstill(LONGEST_STANDSTILL);
            String wait = schema.dialect().lockLimit(LONGEST_WAIT);
            try (PreparedStatement lock = prepare(connection, ALONE.formatted(limit, wait, row));
                    ResultSet row = lock.executeQuery()) {
                mine = row.next();
            }
            return mine ? Optional.of(work.in(connection)) : Optional.empty();
        });
    }

    /** Runs the work and commits it, whatever other nodes do. */
    <T> T run(LocalTransaction.Work<T> work) throws SQLException {
        return LocalTransaction.run(dataSource, schema.dialect(dataSource), LONGEST_STANDSTILL, work);
    }
}
