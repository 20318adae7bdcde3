package org.eeoutbox.testing.junit;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.EventTable;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.Waiting;

/** Reads and advances the outbox tables on a connection of its own, so that it sees committed rows only. */
record StoredEvents(DataSource source, Schema schema) {
    static final String PENDING = "outbox_event";
    static final String WAITING = "outbox_waiting";
    private static final String IS_SCHEDULED =
            " WHERE reason IN ('" + Waiting.SCHEDULED + "', '" + Waiting.DELAYED + "')";
    static final String SCHEDULED = WAITING + IS_SCHEDULED;
    static final String QUARANTINED = "outbox_quarantine";
    static final String PUBLISHED = "outbox_published";

    /** In the order in which they were stored, and once each, although a replay copies a row. */
    List<OutboxMessage> in(String... tables) {
        String query = Stream.of(tables)
                .map(table ->
                        "SELECT position, id, channel, aggregatetype, aggregateid, type, schema_version, sequence, content_type, headers, payload FROM "
                                + table)
                .collect(Collectors.joining(" UNION ALL ", "", " ORDER BY 1"));
        Map<String, OutboxMessage> byId = new LinkedHashMap<>();
        try (Connection connection = source.getConnection()) {
            Sql.verbatim(connection)
                    .forEach(
                            row -> byId.putIfAbsent(
                                    row.getString("id"),
                                    EventTable.message(
                                            row, row.getString("channel"), row.getObject("sequence") != null)),
                            schema.text(query));
        } catch (SQLException e) {
            throw new OutboxStoreException("Cannot read the outbox tables.", e);
        }
        return List.copyOf(byId.values());
    }

    void skipRetryDelays() {
        makeDue(Waiting.RETRY);
    }

    void releaseDelayed() {
        makeDue(Waiting.DELAYED);
        makeDue(Waiting.SCHEDULED);
    }

    /** The database's clock cannot be set, so the due times move towards it. */
    void advance(Duration time) {
        String shifted = schema.dialect().later().replace("CURRENT_TIMESTAMP", "available_at");
        update("UPDATE outbox_waiting SET available_at = " + shifted + IS_SCHEDULED, -time.toMillis());
    }

    private void makeDue(String reason) {
        update(
                "UPDATE outbox_waiting SET available_at = occurred_at WHERE reason = ? AND available_at IS NOT NULL",
                reason);
    }

    private void update(String statement, Object parameter) {
        try (Connection connection = source.getConnection()) {
            Sql.verbatim(connection).update(schema.text(statement), parameter);
        } catch (SQLException e) {
            throw new OutboxStoreException("Cannot update the outbox tables.", e);
        }
    }
}
