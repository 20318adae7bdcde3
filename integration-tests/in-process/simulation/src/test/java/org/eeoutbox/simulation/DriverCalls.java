package org.eeoutbox.simulation;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.eeoutbox.simulation.host.Proxies;

/**
 * Records the calls of the driver that reach the database, apart from the test's own. Each connection counts once, for the
 * validation by a server's pool, whether or not the relay has kept it from its last claim.
 */
final class DriverCalls {

    private final List<String> calls = new ArrayList<>();
    private final Set<Object> validated = new HashSet<>();
    private final BooleanSupplier counted;
    private Thread test;

    /** {@code counted} is asked in the thread that calls the driver. */
    DriverCalls(BooleanSupplier counted) {
        this.counted = counted;
    }

    synchronized void begin() {
        calls.clear();
        validated.clear();
        test = Thread.currentThread();
    }

    /** The transaction manager commits past the proxies. */
    synchronized void endWithCommit() {
        calls.add("commit");
        test = null;
    }

    synchronized List<String> recorded() {
        return List.copyOf(calls);
    }

    /** A thread's transaction has one connection, however many handles it takes. */
    private synchronized void add(Connection connection, String call) throws SQLException {
        if (test != null && test != Thread.currentThread() && counted.getAsBoolean()) {
            if (validated.add(List.of(Thread.currentThread(), connection.getAutoCommit()))) {
                calls.add("validation");
            }
            calls.add(call);
        }
    }

    DataSource through(DataSource pool) {
        return Proxies.of(DataSource.class, (method, arguments) -> {
            Object result = Proxies.forward(pool, method, arguments);
            return result instanceof Connection connection ? through(connection) : result;
        });
    }

    private Connection through(Connection connection) {
        return Proxies.of(Connection.class, (method, arguments) -> {
            if (method.getName()
                    .matches(
                            "(prepare|create)Statement|commit|rollback|isValid|[gs]et(TransactionIsolation|Schema)|\\w+Savepoint")) {
                add(connection, arguments.length == 0 ? method.getName() : String.valueOf(arguments[0]));
            }
            return Proxies.forward(connection, method, arguments);
        });
    }
}
