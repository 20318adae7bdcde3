package org.eeoutbox.jpa.operations.tables;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;

/**
 * Whether the tables have tenants' events. An id alone does not show a tenant, since an application without tenants may have
 * the id {@code 2026/17}, and no table records that an application has any.
 */
final class TenantUse {

    private static final int SAMPLE = 100;

    private TenantUse() {}

    /** Samples recent history too, because the oldest rows may be older than the tenants. */
    static boolean isInSample(Sql sql) throws SQLException {
        for (StateTable table : StateTable.values()) {
            if (sampleHasTenant(sql, table, Fragment.EMPTY)) {
                return true;
            }
        }
        Instant now = sql.now();
        for (Duration age : List.of(Duration.ofMinutes(1), Duration.ofHours(1), Duration.ofDays(1))) {
            if (sampleHasTenant(sql, StateTable.PUBLISHED, Fragment.of("e.published_at >= ?", now.minus(age)))) {
                return true;
            }
        }
        return false;
    }

    private static boolean sampleHasTenant(Sql sql, StateTable table, Fragment rows) throws SQLException {
        Fragment query = Fragment.of("SELECT " + TenantRows.HAS_TENANT + " FROM " + table.tableName() + " e")
                .where(rows)
                .append(sql.syntax().limit(SAMPLE));
        return sql.list(row -> row.getInt(1), query).contains(1);
    }
}
