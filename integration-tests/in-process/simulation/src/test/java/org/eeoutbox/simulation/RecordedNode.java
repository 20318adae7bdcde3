package org.eeoutbox.simulation;

import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Database;

/** A node without heartbeats, whose calls to the database are recorded. Its consumers write to the table {@code effect}. */
final class RecordedNode implements AutoCloseable {

    /** On a server the heartbeats renew the list of nodes. */
    private static final Duration LEASE = Duration.ofHours(1);

    final Application application;
    final org.eeoutbox.relay.node.Node node;
    private final Database database;

    /** Deploys the beans. The test starts the consumers. */
    RecordedNode(
            Database database,
            Map<String, String> settings,
            List<Class<?>> beans,
            LongSupplier relayClock,
            LongSupplier consumerClock)
            throws SQLException {
        this.database = database;
        try (Connection connection = database.source().getConnection()) {
            Sql.verbatim(connection).execute("CREATE TABLE effect (name text)");
        }
        Map<String, String> config = new HashMap<>(settings);
        config.put("outbox.schema", "create");
        config.put("outbox.shards", Integer.toString(Settings.SHARDS));
        application = new Application(database, config, beans);
        node = new SimulatedHost(
                        application,
                        database.source(),
                        this::newThread,
                        UnaryOperator.identity(),
                        relayClock,
                        consumerClock,
                        LEASE)
                .start();
    }

    /** For a consumer: a connection in its transaction. */
    static Connection connection() throws SQLException, NamingException {
        return InitialContext.<DataSource>doLookup("java:app/jdbc/shop").getConnection();
    }

    static void eventually(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(20))
                .until(condition);
    }

    Thread newThread(Runnable task) {
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.setContextClassLoader(application.loader());
        return thread;
    }

    List<String> strings(String query) throws SQLException {
        try (Connection connection = database.source().getConnection()) {
            return Sql.verbatim(connection).strings(query);
        }
    }

    @Override
    public void close() {
        node.stop(Duration.ofSeconds(1));
        application.close();
        database.close();
    }
}
