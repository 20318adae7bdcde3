package org.eeoutbox.tests.wildfly;

import jakarta.annotation.Resource;
import jakarta.ejb.MessageDriven;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.eeoutbox.ra.LoggedEvent;
import org.eeoutbox.ra.OutboxBatch;
import org.eeoutbox.ra.OutboxMessageListener;
import org.jboss.ejb3.annotation.ResourceAdapter;

/** A bean as docs/topics/cdc.md has it; two of three calls fail after they have written, and their batch comes again. */
@MessageDriven
@ResourceAdapter("outbox-ra.rar")
public class Projection implements OutboxMessageListener {

    @Resource(lookup = "java:jboss/datasources/outbox-test")
    DataSource dataSource;

    @Override
    public void onBatch(OutboxBatch batch) {
        try (Connection connection = dataSource.getConnection();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO projection VALUES (?)");
                PreparedStatement count = connection.prepareStatement("SELECT nextval('projection_calls')")) {
            for (LoggedEvent event : batch.events()) {
                insert.setString(1, event.aggregateId());
                insert.executeUpdate();
            }
            try (ResultSet row = count.executeQuery()) {
                row.next();
                if (row.getInt(1) % 3 != 0) {
                    throw new IllegalStateException("not yet");
                }
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
