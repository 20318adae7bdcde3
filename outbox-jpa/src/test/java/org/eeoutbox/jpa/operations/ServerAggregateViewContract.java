package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.eeoutbox.jpa.DatabaseServer;
import org.eeoutbox.operations.OutboxInspection;
import org.junit.jupiter.api.Test;

/** What needs a database server: missing privileges, and the rows that it reads. */
abstract class ServerAggregateViewContract extends AggregateViewContract {

    private static final int ROWS = 30_000;
    private static final int MAX_READ = 500;

    abstract DatabaseServer server();

    /** An expression for a new id. */
    abstract String newId();

    /** The statement that renews the statistics of some tables. */
    abstract String analyze(String tables);

    /** The rows and index entries that a new connection's transaction has read so far. */
    abstract long rowsRead(Connection connection) throws SQLException;

    @Override
    void install() {
        server().reset();
        server().install();
    }

    @Override
    DataSource owner() {
        return server().owner();
    }

    @Override
    DataSource as(String role) {
        return server().as(role);
    }

    @Test
    void aTableThatMayNotBeReadLeavesItsPartUnknown() throws SQLException {
        UUID id = fire("42");
        publish("orders");
        park(BILLING, id, 1);
        processed("shipping", id);

        for (String table : List.of("outbox_inbox", "outbox_inbox_sequence", "outbox_audit")) {
            DatabaseServer.execute(server().superuser(), "REVOKE SELECT ON " + table + " FROM outbox_operator");
            try {
                assertThat(summaries())
                        .containsExactly("PUBLISHED billing=PARKED shipping="
                                + (table.equals("outbox_audit") ? "PROCESSED" : "UNKNOWN"));
                assertThat(inspection.aggregate(ORDER, 1).notes())
                        .singleElement()
                        .asString()
                        .contains(table + " ", "roles.sql");
                assertThat(search(id.toString()).events()).hasSize(1);
                assertThat(search("42").aggregates()).containsExactly(ORDER);
            } finally {
                DatabaseServer.execute(server().superuser(), "GRANT SELECT ON " + table + " TO outbox_operator");
            }
        }
    }

    @Test
    void theRowsReadDoNotGrowWithTheTables() throws SQLException {
        UUID id = fire("42");
        for (int i = 0; i < 9; i++) {
            processed("shipping", fire("42"));
        }
        publish("orders");
        park(BILLING, id, 1);
        quarantine(BILLING);
        fill();

        assertThat(read(in -> assertThat(in.aggregate(ORDER, 50).events()).hasSize(10)))
                .isBetween(10L, (long) MAX_READ);
        assertThat(read(in -> assertThat(in.aggregate(ORDER, 2).events()).hasSize(3)))
                .isLessThan(MAX_READ);
        for (String text : List.of("42", "nothing", id.toString())) {
            assertThat(read(in -> in.search(text, Optional.empty()))).as(text).isLessThan(MAX_READ);
        }
        // The audit has no index by event, so a UUID that no other table has reads it. The history is not read.
        DatabaseServer.execute(server().superuser(), "TRUNCATE TABLE outbox_audit");
        String unknown = UUID.randomUUID().toString();

        assertThat(read(in -> in.search(unknown, Optional.empty()))).isLessThan(MAX_READ);
    }

    private void fill() throws SQLException {
        String digits = IntStream.range(0, 10)
                .mapToObj(i -> "SELECT " + i + " AS d")
                .collect(Collectors.joining(" UNION ALL ", "(", ")"));
        String numbers = " FROM (SELECT a.d + 10 * b.d + 100 * c.d + 1000 * d.d + 10000 * e.d AS i FROM"
                + " %1$s a, %1$s b, %1$s c, %1$s d, %1$s e) n WHERE i < ".formatted(digits) + ROWS;
        String columns =
                "(channel, shard, position, id, aggregatetype, aggregateid, type, schema_version, content_type, occurred_at, ";
        String values = "SELECT 'orders', 0, i + 100, " + newId()
                + ", 'order', CONCAT('a', i), 'placed', 1, 'text/plain', CURRENT_TIMESTAMP, ";
        update("INSERT INTO outbox_published " + columns + "published_at) " + values + "CURRENT_TIMESTAMP" + numbers);
        update("INSERT INTO outbox_waiting " + columns + "reason) " + values + "'scheduled'" + numbers);
        update("INSERT INTO outbox_inbox (consumer, event_id) SELECT 'shipping', CONCAT('e', i)" + numbers);
        update(
                "INSERT INTO outbox_inbox_sequence (consumer, source, aggregatetype, aggregateid, last_sequence, seen_on)"
                        + " SELECT 'shipping', '/shop#orders', 'order', CONCAT('a', i), 1, CURRENT_DATE" + numbers);
        update("INSERT INTO outbox_audit (id, at, actor, action, reason, channel, aggregatetype, aggregateid) SELECT "
                + newId() + ", CURRENT_TIMESTAMP, 'bob', 'replay', 'test', 'orders', 'order', CONCAT('a', i)"
                + numbers);
        DatabaseServer.execute(
                server().superuser(),
                analyze("outbox_published, outbox_waiting, outbox_inbox, outbox_inbox_sequence, outbox_audit"));
    }

    /** Asks the server just before the commit. */
    private long read(Consumer<OutboxInspection> lookUp) {
        AtomicLong rows = new AtomicLong();
        DataSource counting =
                BeforeStatement.atCommit(as("outbox_operator"), connection -> rows.addAndGet(rowsRead(connection)));
        lookUp.accept(new OperationsDatabase(counting, schema).inspectAs("alice"));
        return rows.get();
    }
}
