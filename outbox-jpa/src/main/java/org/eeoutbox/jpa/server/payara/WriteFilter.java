package org.eeoutbox.jpa.server.payara;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.sql.Statement;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Notes or refuses the writes on a JDBC connection. It reads the SQL, because some drivers ignore {@link
 * Connection#setReadOnly}, and because JDBC cannot tell whether a transaction has written. A locking read counts as a write.
 */
final class WriteFilter {

    private static final Pattern QUOTED_OR_COMMENT =
            Pattern.compile("'[^']*+'|\"[^\"]*+\"|`[^`]*+`|--[^\\n]*+|/\\*.*?\\*/", Pattern.DOTALL);

    private static final Pattern WRITE = Pattern.compile(
            "(?:^|;)\\s*+(?:INSERT|UPDATE|DELETE|MERGE|REPLACE|UPSERT|TRUNCATE|CREATE|ALTER|DROP|GRANT|REVOKE|LOCK)\\b"
                    + "|[()]\\s*+(?:(?:INSERT|MERGE)\\s++INTO|DELETE\\s++FROM|UPDATE\\s)"
                    + "|\\bFOR\\s++(?:UPDATE|SHARE|NO\\s++KEY\\s++UPDATE|KEY\\s++SHARE)\\b|\\bLOCK\\s++IN\\s++SHARE\\b",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern PROCEDURE =
            Pattern.compile("^[\\s{?=]*+(?:CALL|EXEC|EXECUTE|DO|BEGIN|DECLARE)\\b", Pattern.CASE_INSENSITIVE);

    private static final String READ_ONLY_TRANSACTION = "25006";

    private final Connection connection;
    private final String refusal;
    private volatile boolean refusing;
    private volatile boolean readOnly;
    private volatile boolean written;

    /** Creates a filter that notes writes, and does not refuse them yet. */
    WriteFilter(Connection connection, String refusal) {
        this.connection = connection;
        this.refusal = refusal;
    }

    /** The connection to hand out. */
    Connection filtered() {
        return (Connection) filter(Connection.class, connection);
    }

    /** Whether a statement has written, locked rows or called a procedure. */
    boolean mayHaveWritten() {
        return written;
    }

    void refuseWrites(boolean refuse) {
        refusing = refuse;
    }

    /** Lets the database refuse what the SQL does not show. PostgreSQL's driver needs a transaction for that. */
    void beginReadOnly() throws SQLException {
        connection.setReadOnly(true);
        connection.setAutoCommit(false);
        readOnly = true;
    }

    @SuppressWarnings("ReferenceEquality") // A proxy equals only itself.
    private Object filter(Class<?> type, Object target) {
        return Proxy.newProxyInstance(
                WriteFilter.class.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    if (method.getName().equals("equals")) {
                        return self == arguments[0];
                    }
                    Object result = invoke(target, method, arguments);
                    return result instanceof Statement && Statement.class.isAssignableFrom(method.getReturnType())
                            ? filter(method.getReturnType(), result)
                            : result;
                });
    }

    private @Nullable Object invoke(Object target, Method method, Object @Nullable [] arguments) throws Throwable {
        String name = method.getName();
        boolean executes = name.startsWith("execute");
        if (arguments != null
                && arguments[0] instanceof String sql
                && (executes || name.startsWith("prepare") || name.equals("addBatch"))) {
            check(sql);
        }
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw executes && refusing && readOnly && e.getCause() instanceof SQLException failure
                    ? recover(failure)
                    : e.getCause();
        }
    }

    private void check(String sql) throws SQLException {
        String code = QUOTED_OR_COMMENT.matcher(sql).replaceAll(" ");
        boolean writes = WRITE.matcher(code).find();
        if (writes && refusing) {
            throw refused();
        }
        if (writes || PROCEDURE.matcher(code).find()) {
            written = true;
        }
    }

    /** As under auto-commit, a failed statement must not fail the next. */
    private SQLException recover(SQLException failure) {
        SQLException thrown = failure;
        if (READ_ONLY_TRANSACTION.equals(failure.getSQLState())) {
            thrown = refused();
            // As a cause, its SQLState would make the failure look like an outage.
            thrown.addSuppressed(failure);
        }
        try {
            connection.rollback();
        } catch (SQLException e) {
            thrown.addSuppressed(e);
        }
        return thrown;
    }

    private SQLException refused() {
        return new SQLNonTransientException(refusal, "25000");
    }
}
