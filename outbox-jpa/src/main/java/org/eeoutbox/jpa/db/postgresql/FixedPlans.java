package org.eeoutbox.jpa.db.postgresql;

import java.sql.SQLException;
import java.util.List;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.jspecify.annotations.NullMarked;

/**
 * Conditions that read only one aggregate's rows, even if the statistics are those of an empty table. They matter where the relay
 * may not analyze {@link OutgrownTables}.
 *
 * <p>With such statistics all indexes that begin with the channel seem to cost the same, and the wrong one reads the whole channel.
 * An ORDER BY that only the right one satisfies decides that, since {@link PostgreSqlClaimReader#BY_INDEX} rules out a sort.
 */
@NullMarked
final class FixedPlans {

    /**
     * Is always true, and has the server plan a prepared statement for each execution, by the table's present size. Otherwise a
     * session would keep the sequential scan that suits an empty table. A plan for the given value drops the subquery, so it always
     * seems cheaper than the generic plan. Planner settings are no alternative in the application's transaction.
     */
    static final Fragment PLANNED_EACH_TIME =
            Fragment.of("(? = 1 OR (SELECT COUNT(*) FROM generate_series(1, 100000)) > 0)", 1);

    private FixedPlans() {}

    /**
     * The planner would drop the ORDER BY after an equality, hence the BETWEEN. A row's ctid cannot change meanwhile, since every
     * update of outbox_blocked holds the shard's lock.
     */
    static Fragment blockedRows(Sql sql, String channel, String type, List<String> ids) throws SQLException {
        return Fragment.of(
                "ctid = ANY(ARRAY(SELECT (SELECT ctid FROM outbox_blocked WHERE channel = ? AND aggregatetype = ?"
                        + " AND aggregateid BETWEEN k.id AND k.id ORDER BY aggregateid LIMIT 1)"
                        + " FROM unnest(CAST(? AS varchar[])) k (id)))",
                channel,
                type,
                PostgreSqlClaimReader.array(sql, "varchar", ids, id -> id));
    }

    static Fragment queuedRows(Fragment range) {
        return Fragment.of("id = ANY(ARRAY(SELECT id FROM outbox_waiting")
                .where(range)
                .append(" ORDER BY position))");
    }
}
