package org.eeoutbox.jpa.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.eeoutbox.jpa.DatabaseServer;
import org.eeoutbox.jpa.InnoDbServer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.spi.OutboxStore;
import org.junit.jupiter.api.Test;

/** What the store must do on MariaDB and MySQL. */
abstract class InnoDbStoreContract extends ServerStoreContract {

    abstract InnoDbServer server();

    /** A named schema is a database of its own, and the server is shared. */
    static void close(InnoDbServer server) throws SQLException {
        try (server;
                Connection connection = server.dataSource().getConnection()) {
            Sql.verbatim(connection).execute("DROP DATABASE IF EXISTS Sales");
            Sql.verbatim(connection).execute("DROP DATABASE IF EXISTS `Order`");
        }
    }

    /** Only an administrator may create the database of a named schema. */
    @Override
    DataSource dataSource() {
        return names().areDefault() ? server().owner() : server().superuser();
    }

    /** The roles script has the default names. */
    @Override
    DataSource ofRelay() {
        return names().areDefault() ? server().as("outbox_relay") : dataSource();
    }

    /** As with a pool's initial statement. */
    @Test
    void aFailureIsStoredThroughAConnectionWithThreeByteUtf8() {
        DataSource pool = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    Connection connection = ofRelay().getConnection();
                    Sql.verbatim(connection).execute("SET NAMES utf8mb3");
                    return connection;
                });
        OutboxStore relay = new JdbcOutboxStore(pool, schema(), 8, true);
        relay.open(Set.of("orders"));

        assertThat(quarantineWith(relay, "500 € 💶")).containsOnly("500 € <U+1F4B6>");
    }

    @Override
    void endIdleTransactions() {
        AtomicBoolean found = new AtomicBoolean();
        // What the server tells of its transactions is up to a tenth of a second old.
        await().atMost(Duration.ofSeconds(30)).ignoreExceptions().until(() -> {
            List<String> idle = texts("SELECT p.id FROM information_schema.processlist p JOIN"
                    + " information_schema.innodb_trx t ON t.trx_mysql_thread_id = p.id WHERE p.command = 'Sleep'");
            for (String id : idle) {
                found.set(true);
                DatabaseServer.execute(server().superuser(), "KILL " + id);
            }
            return found.get() && idle.isEmpty();
        });
    }

    @Override
    void dropClaimIndex() throws SQLException {
        try (Connection connection = dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("DROP INDEX `" + names().value("outbox_event_claim") + "` ON "
                    + names().inDefinition("outbox_event", '`'));
        }
    }
}
