package org.eeoutbox.jpa.jdbc;

import static java.util.Objects.requireNonNull;

import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Executes statements on one connection. No other class prepares statements or binds parameters.
 *
 * @param translation turns portable SQL into the text to prepare
 * @param timeoutSeconds for each statement, unless the connection's {@link ReadTimeout} is shorter; 0 for none
 */
public record Sql(Connection connection, Syntax syntax, UnaryOperator<String> translation, int timeoutSeconds) {

    private static final Syntax STANDARD = new Syntax() {};

    /** Statements that belong together. In a transaction, any exception rolls them back. */
    public interface Work<T> {
        T in(Sql sql) throws SQLException;
    }

    /** Maps the current row. */
    public interface Mapper<T> {
        T map(ResultSet row) throws SQLException;
    }

    /** Consumes the current row. */
    public interface RowHandler {
        void accept(ResultSet row) throws SQLException;
    }

    /** Undoes a setting. */
    public interface Reset {
        void in(Sql sql) throws SQLException;
    }

    /** An executor that sends statements as they are. */
    public static Sql verbatim(Connection connection) {
        return new Sql(connection, STANDARD, UnaryOperator.identity(), 0);
    }

    /** Joins copies of a placeholder, or of a row of them, with commas. */
    public static String repeat(String item, int times) {
        return String.join(",", Collections.nCopies(times, item));
    }

    public Sql withTimeout(int seconds) {
        return new Sql(connection, syntax, translation, seconds);
    }

    /** Runs work whose statements may take longer than the connection's read timeout, such as an index build. */
    public <T> T allowing(Duration longest, Work<T> work) throws SQLException {
        return ReadTimeout.extended(this, longest, work);
    }

    /** Like try and finally, but a reset that fails on a broken connection does not hide why the work failed. */
    public <T> T andFinally(Work<T> work, Reset reset) throws SQLException {
        T result;
        try {
            result = work.in(this);
        } catch (SQLException | RuntimeException | Error e) {
            try {
                reset.in(this);
            } catch (SQLException | RuntimeException also) {
                if (!also.equals(e)) {
                    e.addSuppressed(also);
                }
            }
            throw e;
        }
        reset.in(this);
        return result;
    }

    public int update(String text, @Nullable Object... parameters) throws SQLException {
        try (PreparedStatement statement = prepare(text)) {
            return limited(bind(statement, parameters), statement::executeUpdate);
        }
    }

    public int update(Fragment statement) throws SQLException {
        return update(statement.text(), statement.parameters());
    }

    /** Runs DDL or a session command without preparing it. */
    public void execute(String text) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(translation.apply(text));
        }
    }

    public <T> List<T> list(Mapper<T> mapper, String text, Object... parameters) throws SQLException {
        List<T> results = new ArrayList<>();
        forEach(row -> results.add(mapper.map(row)), text, parameters);
        return results;
    }

    public <T> List<T> list(Mapper<T> mapper, Fragment query) throws SQLException {
        return list(mapper, query.text(), query.parameters());
    }

    public <T> Optional<T> first(Mapper<T> mapper, Fragment query) throws SQLException {
        return first(mapper, query.text(), query.parameters());
    }

    public <T> Optional<T> first(Mapper<T> mapper, String text, Object... parameters) throws SQLException {
        return list(mapper, text, parameters).stream().findFirst();
    }

    public List<String> strings(String text, Object... parameters) throws SQLException {
        return list(row -> row.getString(1), text, parameters);
    }

    public List<String> strings(Fragment query) throws SQLException {
        return strings(query.text(), query.parameters());
    }

    public boolean exists(Fragment query) throws SQLException {
        return exists(query.text(), query.parameters());
    }

    /** Whether a query returns a row. */
    public boolean exists(String text, Object... parameters) throws SQLException {
        return !list(row -> true, text, parameters).isEmpty();
    }

    public void forEach(RowHandler handler, String text, Object... parameters) throws SQLException {
        try (PreparedStatement query = prepare(text)) {
            read(limited(bind(query, parameters), query::executeQuery), handler);
        }
    }

    public void forEach(RowHandler handler, Fragment query) throws SQLException {
        forEach(handler, query.text(), query.parameters());
    }

    /** Like {@link #forEach}, for results that may not fit in memory. The handler must not use this connection. */
    public void stream(RowHandler handler, String text, Object... parameters) throws SQLException {
        try (PreparedStatement query = prepare(text)) {
            // No query timeout, because MariaDB would count the handler's time too.
            syntax.stream(query);
            read(bind(query, parameters).executeQuery(), handler);
        }
    }

    /** Returns {@code otherwise} if a table is missing or access is denied. The caller's transaction stays usable. */
    public <T> T unlessDenied(Work<T> work, T otherwise) throws SQLException {
        Savepoint before = connection().getAutoCommit() ? null : connection().setSavepoint();
        try {
            T result = work.in(this);
            if (before != null) {
                connection().releaseSavepoint(before);
            }
            return result;
        } catch (SQLException e) {
            if (!SqlErrors.isDenied(e)) {
                throw e;
            }
            if (before != null) {
                connection().rollback(before);
            }
            return otherwise;
        }
    }

    /** The time by the database's clock. */
    public Instant now() throws SQLException {
        return first(row -> requireNonNull(instant(row, 1)), syntax.selectValues("CURRENT_TIMESTAMP"))
                .orElseThrow();
    }

    public @Nullable Instant instant(ResultSet row, int column) throws SQLException {
        return syntax.instant(row, column);
    }

    public @Nullable Instant instant(ResultSet row, String column) throws SQLException {
        return syntax.instant(row, row.findColumn(column));
    }

    /** Reads a UUID column that is not null. */
    public UUID uuid(ResultSet row, String column) throws SQLException {
        return syntax.uuid(row, row.findColumn(column));
    }

    private PreparedStatement prepare(String text) throws SQLException {
        return connection.prepareStatement(translation.apply(text));
    }

    /** A shorter timeout that the pool has set stays. */
    private <T> T limited(PreparedStatement statement, QueryTimer.Execution<T> execution) throws SQLException {
        int seconds = ReadTimeout.querySeconds(connection);
        QueryTimer timer = TimedConnection.timerFor(connection, statement).orElse(null);
        if (timer != null && seconds > 0 && statement.getQueryTimeout() == 0) {
            return timer.limit(timeoutSeconds == 0 ? seconds : Math.min(timeoutSeconds, seconds), execution);
        }
        if (timeoutSeconds > 0) {
            statement.setQueryTimeout(timeoutSeconds);
        }
        if (seconds > 0) {
            int current = statement.getQueryTimeout();
            statement.setQueryTimeout(current == 0 ? seconds : Math.min(current, seconds));
        }
        return execution.run();
    }

    private PreparedStatement bind(PreparedStatement statement, @Nullable Object[] parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            Object value = parameters[i];
            if (value instanceof Array array) {
                statement.setArray(i + 1, array);
            } else {
                statement.setObject(i + 1, value == null ? null : syntax.parameter(value));
            }
        }
        return statement;
    }

    private static void read(ResultSet row, RowHandler handler) throws SQLException {
        try (row) {
            while (row.next()) {
                handler.accept(row);
            }
        }
    }
}
