package org.eeoutbox.faults.relays;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.sql.DataSource;
import org.eeoutbox.lab.MySql;
import org.junit.jupiter.api.BeforeAll;

class MySqlRelaysIT extends RelaysContract {

    @BeforeAll
    static void startDatabase() {
        MySql mySql = MySql.start();
        use(mySql, pooled(mySql.dataSource()));
    }

    /** Twenty relays that open a Connector/J connection for every poll would keep a small machine busy with that. */
    private static DataSource pooled(DataSource source) {
        Queue<Connection> idle = new ConcurrentLinkedQueue<>();
        return proxy(DataSource.class, (pool, getConnection, none) -> {
            Connection reused = idle.poll();
            Connection connection = reused == null ? source.getConnection() : reused;
            return proxy(Connection.class, (handle, method, arguments) -> {
                if (method.getName().equals("close") && !connection.isClosed() && connection.getAutoCommit()) {
                    idle.add(connection);
                    return null;
                }
                try {
                    return method.invoke(connection, arguments);
                } catch (InvocationTargetException e) {
                    throw e.getCause();
                }
            });
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
