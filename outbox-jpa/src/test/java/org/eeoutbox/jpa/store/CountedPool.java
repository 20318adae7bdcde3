package org.eeoutbox.jpa.store;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.lang.reflect.UndeclaredThrowableException;
import java.sql.Connection;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

/**
 * A data source that counts the connections that were not given back. What the end of a transaction throws arrives
 * unchecked, as from Payara's pools.
 */
final class CountedPool {

    private final DataSource database;
    private final AtomicInteger inUse = new AtomicInteger();
    private final AtomicInteger statements = new AtomicInteger();
    private volatile String failing;

    CountedPool(DataSource database) {
        this.database = database;
    }

    int statements() {
        return statements.get();
    }

    int inUse() {
        return inUse.get();
    }

    /** Lets the driver throw an error at each statement that begins so; {@code null} for none. */
    void failAt(String begin) {
        failing = begin;
    }

    DataSource dataSource() {
        return proxy(DataSource.class, (pool, method, arguments) -> {
            Connection connection = database.getConnection();
            inUse.incrementAndGet();
            return counted(connection);
        });
    }

    private Connection counted(Connection connection) {
        AtomicBoolean given = new AtomicBoolean(true);
        return proxy(Connection.class, (handle, method, arguments) -> {
            if (method.getName().equals("close") && given.getAndSet(false)) {
                inUse.decrementAndGet();
            }
            if (method.getName().endsWith("Statement")) {
                statements.incrementAndGet();
            }
            if (failing != null
                    && method.getName().equals("prepareStatement")
                    && arguments[0].toString().startsWith(failing)) {
                throw new NoClassDefFoundError("the test lets the driver fail");
            }
            try {
                return method.invoke(connection, arguments);
            } catch (InvocationTargetException e) {
                if (method.getName().equals("rollback")) {
                    throw new UndeclaredThrowableException(e);
                }
                throw e.getCause();
            }
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(CountedPool.class.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
