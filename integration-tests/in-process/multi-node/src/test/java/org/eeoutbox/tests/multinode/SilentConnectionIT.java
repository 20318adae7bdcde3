package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.internal.operations.DiagnosedOverview;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.ChannelStatus;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.tests.multinode.Shop.Placed;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A session holds an event's inbox key and does nothing more, as the backend of a silently lost connection does. */
@NullMarked
class SilentConnectionIT extends Deployed {

    private final Postgres server = Postgres.builder().fsync(false).start();

    @Override
    DatabaseServer startServer() {
        return server;
    }

    @Override
    String urlParameters() {
        return "&socketTimeout=4";
    }

    @Test
    void theStatusNamesTheEventWhichTakesEffectOnceWhenTheSessionEnds() throws SQLException {
        deploy(Source.LOCAL, "retry");
        stopNodes();
        commit(new Placed("held", 1));
        UUID id = find(EventState.PENDING, "orders").get(0).id();
        database.execute("UPDATE outbox_event SET occurred_at = occurred_at - INTERVAL '150' SECOND");
        assertThat(status().oldest().map(EventInfo::id)).contains(id);

        try (Connection silent = server.dataSource().getConnection()) {
            silent.setAutoCommit(false);
            Sql.verbatim(silent)
                    .update("INSERT INTO outbox_inbox (consumer, event_id) VALUES ('billing', ?)", id.toString());
            startNode();

            // The relay sets the event aside once it sees that others succeed.
            eventually(() -> {
                commit(new Placed(UUID.randomUUID().toString(), 2));
                return status().state() == ChannelStatus.State.DEGRADED
                        && row().cause().equals("tables-fail")
                        && Optional.ofNullable(row().event())
                                .filter(event -> id.equals(event.id()))
                                .isPresent();
            });
            assertThat(database.strings("SELECT pid FROM pg_stat_activity WHERE wait_event = 'transactionid'"
                            + " AND query LIKE '%outbox_inbox%'"))
                    .hasSizeLessThanOrEqualTo(1);
        }

        assertThat(newEffects()).containsOnlyOnce("billing 1");
        assertThat(status().state()).isEqualTo(ChannelStatus.State.OK);
    }

    private ChannelStatus status() {
        return row().status();
    }

    private DiagnosedOverview.Row row() {
        return DiagnosedOverview.read(
                        new OperationsDatabase(database.operator, database.schema).inspectAs("olga"), Map.of())
                .rows()
                .stream()
                .filter(row -> row.status().name().equals("orders"))
                .findFirst()
                .orElseThrow();
    }
}
