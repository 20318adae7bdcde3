package org.eeoutbox.jpa.retention;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import javax.sql.DataSource;
import org.eeoutbox.jpa.dialect.RetentionDialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.schema.Mutex;
import org.eeoutbox.jpa.store.Schema;
import org.jspecify.annotations.NullMarked;

/** Adds a mutex to a {@link SqlRunner}, so that one node at a time removes rows. */
@NullMarked
record MutexRunner(SqlRunner runner, Schema schema, Mutex mutex) implements RetentionDialect.Runner {

    /** A transaction that holds an old row for long delays the removals from that table only. */
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(5);

    /** The transaction idles while an archive stores a batch, which may be slow. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(5);

    MutexRunner(DataSource pool, Schema schema, Mutex mutex) {
        this(new SqlRunner(pool, () -> schema.context(pool), IDLE_TIMEOUT), schema, mutex);
    }

    @Override
    public <T> Optional<T> alone(Sql.Work<T> work) throws SQLException {
        return run(sql -> schema.dialect().tryLock(sql, mutex, IDLE_TIMEOUT, LOCK_TIMEOUT)
                ? Optional.of(work.in(sql))
                : Optional.empty());
    }

    @Override
    public <T> T read(Sql.Work<T> queries) throws SQLException {
        return runner.read(queries);
    }

    @Override
    public <T> T run(Sql.Work<T> work) throws SQLException {
        return runner.commit(work);
    }
}
