package org.eeoutbox.tests.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import javax.sql.DataSource;
import org.eeoutbox.Inbox;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.tests.TestDatabase;

/** The beans and tables of the application that the inbox's contracts share, so that it is deployed once. */
interface InboxFixture {

    Inbox inbox();

    InboxCounts counts();

    UserTransaction transaction();

    DataSource dataSource();

    default int invoices(String sale) {
        try (Connection connection = dataSource().getConnection();
                PreparedStatement query = connection.prepareStatement("SELECT COUNT(*) FROM invoice WHERE sale = ?")) {
            query.setString(1, sale);
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return row.getInt(1);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    default int keys(String id) throws SQLException {
        return count("SELECT COUNT(*) FROM outbox_inbox WHERE event_id = '" + id + "'");
    }

    default int count(String sql) throws SQLException {
        return Integer.parseInt(text(sql));
    }

    default void update(String sql) throws SQLException {
        try (Connection connection = dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            assertThat(statement.executeUpdate(sql)).isPositive();
        }
    }

    default String text(String sql) throws SQLException {
        try (Connection connection = dataSource().getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            return row.next() ? row.getString(1) : "0";
        }
    }

    default String unique() {
        return UUID.randomUUID().toString();
    }

    /** Whether an aggregate's events are published, and their parked copies are processed or quarantined. */
    default boolean isSettled(String aggregate, int events) throws SQLException {
        return count("SELECT COUNT(*) FROM outbox_published WHERE channel NOT LIKE '%@%' AND aggregateid = '"
                                + aggregate + "'")
                        == events
                && count("SELECT COUNT(*) FROM (" + TestDatabase.undelivered(aggregate) + ") pending") == 0;
    }
}
