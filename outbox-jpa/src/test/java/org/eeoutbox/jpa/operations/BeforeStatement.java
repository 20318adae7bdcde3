package org.eeoutbox.jpa.operations;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.function.Executable;

/** Lets a test act between two statements of a transaction. */
final class BeforeStatement {

    private BeforeStatement() {}

    /** Runs the action before the first statement that contains the text is prepared. */
    static DataSource once(DataSource source, String text, Executable action) {
        AtomicBoolean done = new AtomicBoolean();
        return proxy(DataSource.class, (pool, open, credentials) -> {
            Object result = call(source, open, credentials);
            if (!(result instanceof Connection)) {
                return result;
            }
            return proxy(Connection.class, (connection, method, arguments) -> {
                if (method.getName().equals("prepareStatement")
                        && arguments[0].toString().contains(text)
                        && done.compareAndSet(false, true)) {
                    action.execute();
                }
                return call(result, method, arguments);
            });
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
