package org.eeoutbox.simulation.host;

import static java.util.Objects.requireNonNull;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.h2.jdbc.JdbcConnection;

/**
 * Keeps prepared statements for reuse, as a server's pool does. H2 does not cache unions and locking reads, and parsing them
 * would take a third of a run's time. Thread-safe.
 */
final class H2Statements {

    private record Key(Connection physical, Object sql) {}

    private final Map<Key, PreparedStatement> idle = new ConcurrentHashMap<>();

    DataSource cache(DataSource pool) {
        return Proxies.of(DataSource.class, (method, arguments) -> {
            Object result = Proxies.forward(pool, method, arguments);
            return method.getName().equals("getConnection") ? cache((Connection) requireNonNull(result)) : result;
        });
    }

    private Connection cache(Connection pooled) {
        return Proxies.of(
                Connection.class,
                (method, arguments) -> method.getName().equals("prepareStatement") && arguments.length == 1
                        ? prepare(new Key(pooled.unwrap(JdbcConnection.class), arguments[0]))
                        : Proxies.forward(pooled, method, arguments));
    }

    private PreparedStatement prepare(Key key) throws SQLException {
        PreparedStatement known = idle.remove(key);
        PreparedStatement statement = known == null ? key.physical.prepareStatement(key.sql.toString()) : known;
        return Proxies.of(PreparedStatement.class, (method, arguments) -> {
            if (!method.getName().equals("close")) {
                return Proxies.forward(statement, method, arguments);
            }
            statement.clearParameters();
            statement.clearBatch();
            idle.put(key, statement);
            return null;
        });
    }
}
