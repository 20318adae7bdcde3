package org.eeoutbox.testing.server.internal;

import static java.util.Objects.requireNonNullElse;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.jpa.wiring.HostModule;
import org.eeoutbox.jpa.wiring.stores.JdbcStore;
import org.eeoutbox.jpa.wiring.stores.JdbcStores;
import org.eeoutbox.testing.server.internal.StoredRow.State;

/** Reads the outbox's tables as the relay's database user. */
record OutboxTables(JdbcStores stores, HostModule host) {

    private static final String QUARANTINED = "quarantined";
    private static final String SELECT =
            "SELECT position, id, channel, aggregatetype, aggregateid, type, sequence, headers, ";

    /** One statement, since the relay moves rows between the tables meanwhile. */
    private static final String UNPUBLISHED = SELECT + "reason, available_at, error FROM outbox_waiting UNION ALL "
            + SELECT + "'" + QUARANTINED + "', NULL, error FROM outbox_quarantine UNION ALL "
            + SELECT + "'pending', NULL, NULL FROM outbox_event ORDER BY 1";

    boolean isInTransaction() {
        return host.registry().getTransactionKey() != null;
    }

    List<StoredRow> unpublished(String store) {
        return read(store, sql -> {
            Instant now = sql.now();
            return sql.list(row -> row(store, sql, row, now), UNPUBLISHED);
        });
    }

    boolean isInHistory(String store, String id) {
        return read(store, sql -> sql.exists("SELECT 1 FROM outbox_published WHERE id = ?", UUID.fromString(id)));
    }

    private static StoredRow row(String store, Sql sql, ResultSet row, Instant now) throws SQLException {
        String channel = row.getString("channel");
        String id = sql.uuid(row, "id").toString();
        if (ParkingChannel.parse(channel).isPresent()) {
            id = Headers.fromDamagedColumn(row.getString("headers")).getOrDefault(ParkingChannel.ORIGINAL_ID, id);
        }
        Instant availableAt = sql.instant(row, "available_at");
        State state =
                switch (row.getString("reason")) {
                    case QUARANTINED -> State.QUARANTINED;
                    case Waiting.RETRY -> State.RETRY;
                    case Waiting.RUNNING -> State.RUNNING;
                    case Waiting.BLOCKED -> State.BLOCKED;
                    default -> availableAt != null && availableAt.isAfter(now) ? State.SCHEDULED : State.DUE;
                };
        List<String> queue = row.getObject("sequence") == null
                ? null
                : List.of(store, channel, row.getString("aggregatetype"), row.getString("aggregateid"));
        return new StoredRow(
                id, channel, row.getString("type"), queue, state, requireNonNullElse(row.getString("error"), ""));
    }

    private <T> T read(String name, Sql.Work<T> query) {
        JdbcStore store = stores.listed().stream()
                .filter(each -> each.name().equals(name))
                .map(JdbcStore.class::cast)
                .findFirst()
                .orElseGet(stores::defaultStore);
        return store.schema().runner(store.relaySource()).read("The test could not read the outbox's tables", query);
    }
}
