package org.eeoutbox.quarkus;

import io.quarkus.narayana.jta.QuarkusTransaction;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.EventTable;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.Waiting;

/** Reads the tables outside the test's transaction. Each query is one statement, since the relay moves rows between them meanwhile. */
record CommittedRows(Schema schema) {

    private static final String SELECT_FROM =
            "SELECT position, id, channel, aggregatetype, aggregateid, type, schema_version, sequence, content_type, headers, payload FROM ";

    private static final String EVENTS = Stream.of(
                    "outbox_event", "outbox_waiting", "outbox_quarantine", "outbox_published")
            .map(table -> SELECT_FROM + table)
            .collect(Collectors.joining(" UNION ALL ", "", " ORDER BY 1"));

    private static final String BUSY = "SELECT channel FROM outbox_event UNION SELECT channel FROM outbox_waiting"
            + " WHERE reason = ? OR available_at <= CURRENT_TIMESTAMP";

    /** In the order in which they were stored, and once each, although a replay copies a row. */
    List<OutboxMessage> eventsExceptOn(Set<String> channels) {
        return read(sql -> {
            Map<UUID, OutboxMessage> byId = new LinkedHashMap<>();
            sql.forEach(
                    row -> {
                        String channel = row.getString("channel");
                        if (!channels.contains(channel)) {
                            byId.putIfAbsent(
                                    sql.uuid(row, "id"),
                                    EventTable.message(row, channel, row.getObject("sequence") != null));
                        }
                    },
                    EVENTS);
            return List.copyOf(byId.values());
        });
    }

    List<OutboxMessage> quarantined() {
        return List.copyOf(read(sql -> sql.list(
                row -> EventTable.message(row, row.getString("channel"), row.getObject("sequence") != null),
                SELECT_FROM + "outbox_quarantine ORDER BY position")));
    }

    /** The channels that have an event that is due, or whose call is running. */
    List<String> busyChannels() {
        return read(sql -> sql.strings(BUSY, Waiting.RUNNING));
    }

    private <T> T read(Sql.Work<T> query) {
        return QuarkusTransaction.suspendingExisting()
                .call(() -> schema.runner(schema.dataSource()).read(query));
    }
}
