package org.eeoutbox.bench.contenders;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import javax.sql.DataSource;
import org.eeoutbox.jpa.dialect.RetentionDialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.store.Schema;
import org.jspecify.annotations.NullMarked;

/** Runs the indexing that the retention does for PostgreSQL's history, without waiting for a partition to close. */
@NullMarked
public final class DeferredIndexing {

    private final RetentionDialect.Runner transactions;
    private final RetentionDialect.HistoryTables history;

    public DeferredIndexing(DataSource source, Schema schema) {
        transactions = new RetentionDialect.Runner() {
            @Override
            public <T> T run(Sql.Work<T> work) throws SQLException {
                return new SqlRunner(source, schema::context, Duration.ofMinutes(1)).commit(work);
            }

            @Override
            public <T> Optional<T> alone(Sql.Work<T> work) throws SQLException {
                return Optional.of(run(work));
            }
        };
        history = schema.dialect().history(transactions, schema.names());
    }

    /** One run of the retention, which indexes at most one closed partition. */
    private void runAt(Instant time) throws SQLException {
        history.index(time);
    }

    /** All that the open partition's rows will ever cost: the BRIN summaries, and then the B-trees. */
    public void finish() throws SQLException {
        runAt(Instant.now());
        runAt(Instant.now().plus(Duration.ofDays(7)));
    }
}
