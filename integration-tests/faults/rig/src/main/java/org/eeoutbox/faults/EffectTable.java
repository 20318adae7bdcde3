package org.eeoutbox.faults;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/** The rows that the misbehaving consumers insert. No constraint prevents a repeated one. Thread-safe. */
@NullMarked
record EffectTable(DataSource database) {

    /** A committed row; {@code position} grows with each insert, and {@code ending} is how its call was told to end. */
    record Effect(long position, String consumer, String account, String key, String ending, String transaction) {}

    void create() throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE consumer_effect (id SERIAL PRIMARY KEY, consumer varchar(20) NOT NULL,"
                    + " account varchar(100) NOT NULL, event_key varchar(100) NOT NULL, ending varchar(20) NOT NULL,"
                    + " transaction_id varchar(36) NOT NULL)");
        }
    }

    /** The effects of all accounts with this prefix, in the order of their insertion. */
    List<Effect> read(String prefix) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement query = connection.prepareStatement(
                        "SELECT id, consumer, account, event_key, ending, transaction_id FROM consumer_effect"
                                + " WHERE account LIKE ? ORDER BY id")) {
            query.setString(1, prefix + "%");
            List<Effect> effects = new ArrayList<>();
            try (ResultSet row = query.executeQuery()) {
                while (row.next()) {
                    effects.add(new Effect(
                            row.getLong(1),
                            row.getString(2),
                            row.getString(3),
                            row.getString(4),
                            row.getString(5),
                            row.getString(6)));
                }
            }
            return effects;
        }
    }
}
