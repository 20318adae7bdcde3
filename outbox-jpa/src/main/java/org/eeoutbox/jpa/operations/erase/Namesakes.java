package org.eeoutbox.jpa.operations.erase;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.tables.TenantRows;
import org.eeoutbox.jpa.store.state.UnpublishedEvents;
import org.eeoutbox.operations.AggregateKey;

/**
 * The aggregates that differ from an erased one only in their tenant, and that the operator may have meant too.
 *
 * @param tenants those that have the key's id as a plain id
 * @param withoutTenant whether the erased aggregate is a tenant's, and its plain id has rows from before the tenants
 */
record Namesakes(NavigableSet<String> tenants, boolean withoutTenant) {

    /** {@code keys} are the aggregate's keys on all of its channels. */
    static Namesakes find(Sql sql, QualifiedId id, boolean amongTenants, List<AggregateKey> keys, boolean hasRows)
            throws SQLException {
        NavigableSet<String> tenants = new TreeSet<>();
        // Also for an id that looks qualified, since a plain one may contain a slash.
        if (amongTenants) {
            List<String> tables = new ArrayList<>(UnpublishedEvents.TABLES);
            tables.addAll(List.of(AggregateRows.COUNTER, AggregateRows.INBOX));
            addOwners(sql, tables, keys, tenants);
            if (tenants.isEmpty() && (id.tenant().isEmpty() || !hasRows)) {
                // Unordered events have no counter. This scans the history, so it comes last.
                addOwners(sql, List.of(AggregateRows.HISTORY), keys, tenants);
            }
        }
        return new Namesakes(tenants, id.tenant().isPresent() && hasRows(sql, keys, id.plain()));
    }

    private static void addOwners(Sql sql, List<String> tables, List<AggregateKey> keys, NavigableSet<String> to)
            throws SQLException {
        for (String table : tables) {
            for (AggregateKey key : table.equals(AggregateRows.INBOX) ? keys.subList(0, 1) : keys) {
                to.addAll(TenantRows.owners(sql, table, key));
            }
        }
    }

    private static boolean hasRows(Sql sql, List<AggregateKey> keys, String id) throws SQLException {
        for (AggregateKey key : keys) {
            AggregateRows rows = new AggregateRows(new AggregateKey(key.channel(), key.type(), id));
            if (rows.count(sql, AggregateRows.COUNTER) > 0
                    || rows.count(sql, AggregateRows.INBOX) > 0
                    || !rows.shards(sql).isEmpty()
                    || rows.count(sql, AggregateRows.HISTORY) > 0) {
                return true;
            }
        }
        return false;
    }

    /** Sentences for the erasure's explanation, each after a space. */
    String advice() {
        return (tenants.isEmpty()
                        ? ""
                        : " These tenants have an aggregate with this type and ID, which is kept: "
                                + TenantRows.list(tenants) + ". To erase one, name its tenant.")
                + (withoutTenant
                        ? " Rows without a tenant have this type and ID too. If that is the same aggregate, also erase"
                                + " it without naming a tenant."
                        : "");
    }
}
