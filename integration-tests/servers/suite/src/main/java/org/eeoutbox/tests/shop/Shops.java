package org.eeoutbox.tests.shop;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.eeoutbox.lab.KafkaTopic;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;

/** The shop as an application: its WAR, with the relay on, and its own table. */
final class Shops {

    static final Class<?>[] CLASSES = {
        Shops.class,
        Shop.class,
        ShopResource.class,
        PurchaseOrder.class,
        KafkaTopic.class,
        OrderPlaced.class,
        OrderViewed.class,
        Unserialisable.class
    };

    private static final String ORDERS = "mp.messaging.outgoing.orders.";

    private Shops() {}

    static TestWar war(String topic) {
        return war(topic, Server.current().dataSource());
    }

    static TestWar war(String topic, String dataSource) {
        return new TestWar()
                .outbox()
                .classes(CLASSES)
                .classes(Opening.class)
                .unit(dataSource)
                .config("outbox.schema", "create")
                .config("outbox.source", "/shop")
                .kafkaChannel("orders", topic)
                .config(ORDERS + "linger.ms", "0")
                .config(ORDERS + "batch.size", "131072");
    }

    /** With a second channel to the same topic, and a limit that is above the broker's client's. */
    static TestWar warWithASkippingChannel(String topic) {
        return war(topic)
                .config("outbox.payload.max-bytes", "4000000")
                .config("outbox.channels", "skipping")
                .config("outbox.channel.skipping.on-quarantine", "skip")
                .kafkaChannel("skipping", topic);
    }

    static void createTable(DataSource dataSource) throws SQLException {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE IF NOT EXISTS purchase_order (id varchar(40) PRIMARY KEY, note text)");
        }
    }

    /** The number that a query returns, on a connection of its own. */
    static long number(DataSource source, String sql) {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getLong(1);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
