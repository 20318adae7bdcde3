package org.eeoutbox.testing.internal;

import java.lang.reflect.InvocationTargetException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.eeoutbox.jpa.jdbc.Sql;

/** A further database for a test application, which can refuse connections or let them hang. */
public final class TenantDatabase implements AutoCloseable {

    private final Database database;
    private final DataSource source;
    private volatile CompletableFuture<Void> reachable = CompletableFuture.completedFuture(null);
    private volatile boolean down;

    public TenantDatabase(String... statements) throws SQLException {
        database = Database.inMemory();
        for (String statement : statements) {
            database.execute(statement);
        }
        source = Proxies.of(DataSource.class, (method, arguments) -> {
            if (method.getName().equals("getConnection")) {
                reachable.join();
                if (down) {
                    throw new SQLException("Connection refused", "08001");
                }
            }
            try {
                return method.invoke(database.source(), arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        });
    }

    public DataSource source() {
        return source;
    }

    public void stop() {
        down = true;
    }

    /** Requests for a connection block, and ignore interrupts. */
    public void hang() {
        reachable = new CompletableFuture<>();
    }

    public void resume() {
        down = false;
        reachable.complete(null);
    }

    /** Also works during an outage. */
    public List<String> strings(String query) {
        try (Connection connection = database.source().getConnection()) {
            return Sql.verbatim(connection).strings(query);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    public void execute(String statement) throws SQLException {
        database.execute(statement);
    }

    @Override
    public void close() throws SQLException {
        resume();
        database.close();
    }
}
