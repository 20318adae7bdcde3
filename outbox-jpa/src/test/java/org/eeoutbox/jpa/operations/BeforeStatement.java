package org.eeoutbox.jpa.operations;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** Lets a test act between two statements of a transaction, or watch their results. */
final class BeforeStatement {

    private BeforeStatement() {}

    /** Runs the action before the first statement that contains the text is prepared. */
    static DataSource once(DataSource source, String text, Executable action) {
        return each(source, text, List.of(action));
    }

    /** The same with one action for each of the first such statements. */
    static DataSource each(DataSource source, String text, List<Executable> actions) {
        Queue<Executable> remaining = new ConcurrentLinkedQueue<>(actions);
        return watching(source, text, statement -> {
            Executable action = remaining.poll();
            if (action != null) {
                action.execute();
            }
        });
    }

    /** Shows the watcher each statement that contains the text, before it is prepared. */
    static DataSource watching(DataSource source, String text, ThrowingConsumer<String> watcher) {
        return proxy(DataSource.class, (pool, open, credentials) -> {
            Object result = call(source, open, credentials);
            if (!(result instanceof Connection)) {
                return result;
            }
            return proxy(Connection.class, (connection, method, arguments) -> {
                if (method.getName().equals("prepareStatement")
                        && arguments[0].toString().contains(text)) {
                    watcher.accept(arguments[0].toString());
                }
                return call(result, method, arguments);
            });
        });
    }

    /** Runs the action on each connection just before it commits. */
    static DataSource atCommit(DataSource source, ThrowingConsumer<Connection> action) {
        return proxy(DataSource.class, (pool, open, credentials) -> {
            Object result = call(source, open, credentials);
            if (!(result instanceof Connection real)) {
                return result;
            }
            return proxy(Connection.class, (connection, method, arguments) -> {
                if (method.getName().equals("commit")) {
                    action.accept(real);
                }
                return call(real, method, arguments);
            });
        });
    }

    /** Counts the statements and savepoints of all connections. */
    static DataSource countingStatements(DataSource source, AtomicInteger statements) {
        return proxy(DataSource.class, (pool, open, credentials) -> {
            Object result = call(source, open, credentials);
            if (!(result instanceof Connection)) {
                return result;
            }
            return proxy(Connection.class, (connection, method, arguments) -> {
                if (method.getName().endsWith("Statement") || method.getName().endsWith("Savepoint")) {
                    statements.incrementAndGet();
                }
                return call(result, method, arguments);
            });
        });
    }

    /** Counts the rows that prepared queries return. */
    static DataSource countingRows(DataSource source, AtomicInteger rows) {
        return counting(DataSource.class, source, rows);
    }

    private static <T> T counting(Class<T> type, Object target, AtomicInteger rows) {
        return proxy(type, (self, method, arguments) -> {
            Object result = call(target, method, arguments);
            if (method.getName().equals("next") && result.equals(true)) {
                rows.incrementAndGet();
            }
            boolean leadsToRows = List.of(Connection.class, PreparedStatement.class, ResultSet.class)
                    .contains(method.getReturnType());
            return leadsToRows ? counting(method.getReturnType(), result, rows) : result;
        });
    }

    private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(BeforeStatement.class.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
