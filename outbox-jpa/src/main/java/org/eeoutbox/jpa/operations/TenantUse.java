package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.eeoutbox.jpa.jdbc.Sql;
import org.jspecify.annotations.NullMarked;

/**
 * Whether the tables have tenants' events. An id alone does not show a tenant, since an application without tenants may have
 * the id {@code 2026/17}, and no table records that an application has any.
 *
 * @param known whether the caller knows that they have; otherwise a sample of the events decides
 */
@NullMarked
record TenantUse(boolean known) {

    private static final int SAMPLE = 100;

    /** Samples recent history too, because the oldest rows may be older than the tenants. */
    boolean isInUse(Sql sql) throws SQLException {
        if (known) {
            return true;
        }
        for (Place place : Place.values()) {
            if (sampleHasTenant(sql, place, new Conditions())) {
                return true;
            }
        }
        Instant now = sql.now();
        for (Duration age : List.of(Duration.ofMinutes(1), Duration.ofHours(1), Duration.ofDays(1))) {
            if (sampleHasTenant(sql, Place.PUBLISHED, new Conditions().and("e.published_at >= ?", now.minus(age)))) {
                return true;
            }
        }
        return false;
    }

    private static boolean sampleHasTenant(Sql sql, Place place, Conditions rows) throws SQLException {
        String query = "SELECT " + TenantRows.HAS_TENANT + " FROM " + place.table() + " e" + rows.where()
                + sql.syntax().limit(SAMPLE);
        return sql.list(row -> row.getInt(1), query, rows.parameters()).contains(1);
    }
}
