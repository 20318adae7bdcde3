package org.eeoutbox.jpa.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.jpa.inbox.DirectInbox;
import org.eeoutbox.jpa.store.Schema;
import org.h2.jdbcx.JdbcDataSource;

/** An inbox in a database of its own, which rolls back events that are out of order, as {@code order=reject} does. */
final class StrictConsumer implements AutoCloseable {

    private final Connection connection;
    private final Schema schema;

    StrictConsumer() throws SQLException {
        JdbcDataSource source = new JdbcDataSource();
        source.setURL("jdbc:h2:mem:" + UUID.randomUUID());
        connection = source.getConnection();
        connection.setAutoCommit(false);
        schema = Producer.migrate(source);
    }

    /** Returns how each event arrived. */
    List<String> receive(List<OutboxEvent> events) throws SQLException {
        List<String> arrivals = new ArrayList<>();
        for (OutboxEvent event : events) {
            Map<String, String> attributes = Map.of(
                    "id", event.id().toString(),
                    "source", "/shop",
                    "aggregatetype", event.message().aggregateType(),
                    "subject", event.message().aggregateId(),
                    "sequence", Long.toString(event.sequence().orElseThrow()),
                    "previoussequence", Long.toString(event.previousSequence().orElseThrow()));
            String arrival = DirectInbox.receive(
                    connection,
                    schema,
                    "billing",
                    ReceivedEvent.ofCloudEvent(attributes::get).orElseThrow());
            if (arrival.equals("IN_ORDER")) {
                connection.commit();
            } else {
                connection.rollback();
            }
            arrivals.add(arrival);
        }
        return arrivals;
    }

    void accepts(int count, List<OutboxEvent> events) throws SQLException {
        assertThat(receive(events)).as("%s", events).hasSize(count).containsOnly("IN_ORDER");
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
