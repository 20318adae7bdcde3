package org.eeoutbox.tests.multinode;

import java.sql.SQLException;
import org.eeoutbox.simulation.host.ProductionDatabase;
import org.jspecify.annotations.NullMarked;

/**
 * Writes what an incident leaves in PostgreSQL's tables, none of it due: the copies of the paused consumer "shipping", blocked and
 * quarantined copies of "billing", scheduled events, and their counters and audit rows.
 */
@NullMarked
final class IncidentRows {

    private static final String EVENT = "channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
            + " content_type, payload, occurred_at, sequence, position";

    private IncidentRows() {}

    /** Adds the rows of each kind for a range of aggregates. They count in the server's statistics when this returns. */
    static void add(ProductionDatabase database, int first, int last) throws SQLException {
        String each = " FROM generate_series(" + first + ", " + last + ") n";
        String waiting = "INSERT INTO outbox_waiting (" + EVENT + ", reason, available_at) SELECT ";
        String tomorrow = "now() + INTERVAL '1 day'";
        database.execute(
                "BEGIN",
                "INSERT INTO outbox_event (" + EVENT + ") SELECT " + event("orders@shipping", "n % 2", "1") + each,
                waiting + event("orders@billing", "n % 2", "2") + ", 'retry', " + tomorrow + each,
                waiting + event("orders@billing", "n % 2", "3") + ", 'blocked', NULL" + each,
                waiting + event("orders", "-1", "NULL") + ", 'scheduled', " + tomorrow + each,
                "INSERT INTO outbox_blocked SELECT 'orders@billing', 'order', 'old' || n, n % 2, gen_random_uuid(), 2, 1,"
                        + " TRUE, now()" + each,
                "INSERT INTO outbox_quarantine (" + EVENT + ", quarantined_at, attempts, error_kind, error) SELECT "
                        + event("orders@billing", "n % 2", "1") + ", now(), 1, 'failed', 'failed'" + each,
                "INSERT INTO outbox_aggregate SELECT channel, 'order', 'old' || n, 3" + each
                        + ", unnest(ARRAY['orders', 'orders@billing', 'orders@shipping']) channel",
                "INSERT INTO outbox_inbox SELECT 'billing', gen_random_uuid(), now()" + each,
                "INSERT INTO outbox_inbox_sequence SELECT 'billing', '/shop', 'order', 'old' || n, 1, NULL, now()"
                        + each,
                "INSERT INTO outbox_audit (id, at, actor, action, reason, channel, aggregatetype, aggregateid) SELECT"
                        + " gen_random_uuid(), now(), 'olga', 'skip', 'OPS-17', 'orders@billing', 'order', 'old' || n"
                        + each,
                "SELECT pg_stat_force_next_flush()",
                "COMMIT",
                "SELECT 1");
    }

    private static String event(String channel, String shard, String sequence) {
        return "'" + channel + "', " + shard + ", gen_random_uuid(), 'order', 'old' || n, 'order.placed', 1,"
                + " 'application/json', CAST(repeat('x', 200) AS bytea), now(), " + sequence
                + ", nextval('outbox_position')";
    }
}
