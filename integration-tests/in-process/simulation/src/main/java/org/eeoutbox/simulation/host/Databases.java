package org.eeoutbox.simulation.host;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.Nullable;

/** Creates empty databases, in memory or on one server. Thread-safe. */
public final class Databases implements AutoCloseable {

    /** The supported products. */
    public enum Product {
        H2,
        POSTGRESQL,
        MYSQL
    }

    private final @Nullable DatabaseServer server;

    /** Starts the server, if the product has one. */
    public Databases(Product product) {
        server = switch (product) {
            case H2 -> null;
            case POSTGRESQL ->
                Postgres.builder()
                        .fsync(false)
                        .config("max_connections", "2000")
                        .start();
            case MYSQL ->
                MySql.start(
                        "--max-connections=2000",
                        "--skip-log-bin",
                        "--innodb-flush-log-at-trx-commit=0",
                        "--innodb-doublewrite=OFF",
                        "--performance-schema=OFF");
        };
    }

    /** Creates a database without tables. */
    public Database create() throws SQLException {
        return create(UnaryOperator.identity());
    }

    /** The same, with a wrapper around the pool of a database on a server. */
    public Database create(UnaryOperator<DataSource> wrapper) throws SQLException {
        String name = "s" + UUID.randomUUID().toString().replace("-", "");
        if (server == null) {
            // A statement that is kept open could otherwise return a result from before a concurrent commit for ever.
            return new Database("jdbc:h2:mem:" + name
                    + ";DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=30000;TRACE_LEVEL_FILE=0;OPTIMIZE_REUSE_RESULTS=FALSE");
        }
        try (Connection connection = server.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE " + name);
        }
        String url = server.jdbcUrl().replaceFirst("[^/]+$", name) + "?user=" + server.user() + "&password="
                + server.password();
        return new Database(server.product() == DatabaseProduct.MYSQL ? url + "&" + MySql.WITHOUT_TLS : url, wrapper);
    }

    @Override
    public void close() {
        if (server != null) {
            server.close();
        }
    }
}
