package org.eeoutbox.jpa.retention;

import java.lang.reflect.UndeclaredThrowableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import javax.sql.DataSource;
import org.eeoutbox.jpa.dialect.RetentionDialect;
import org.eeoutbox.jpa.jdbc.LocalTransaction;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlContext;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.schema.Mutex;
import org.eeoutbox.jpa.store.Schema;

/** Short local transactions, of which usually one at a time runs on all nodes together. */
final class Transactions implements RetentionDialect.Runner {

    /** Who has locked an old row may keep it for long; the others of its table wait then, and the other tables do not. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

    /** An archive may take its time with one batch. */
    private static final Duration LONGEST_STANDSTILL = Duration.ofMinutes(5);

    private final DataSource dataSource;
    private final Schema schema;
    private final Mutex mutex;

    Transactions(DataSource dataSource, Schema schema, Mutex mutex) {
        this.dataSource = dataSource;
        this.schema = schema;
        this.mutex = mutex;
    }

    @Override
    public <T> Optional<T> alone(Sql.Work<T> work) throws SQLException {
        return run(sql -> schema.dialect().tryLock(sql, mutex, LONGEST_STANDSTILL, LONGEST_WAIT)
                ? Optional.of(work.in(sql))
                : Optional.empty());
    }

    @Override
    public <T> T read(Sql.Work<T> queries) throws SQLException {
        SqlContext context = schema.context(dataSource);
        try (Connection connection = dataSource.getConnection()) {
            return queries.in(context.on(connection));
        } catch (UndeclaredThrowableException e) {
            // Payara's pools wrap what a broken connection throws.
            throw SqlErrors.cause(e).orElseThrow(() -> e);
        }
    }

    @Override
    public <T> T run(Sql.Work<T> work) throws SQLException {
        return LocalTransaction.run(dataSource, schema.context(dataSource), LONGEST_STANDSTILL, work);
    }
}
