package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.eeoutbox.internal.tenant.TenantNames;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.operations.AggregateKey;
import org.jspecify.annotations.NullMarked;

/**
 * Finds tenants in the tables. An id alone does not show a tenant, since an application without tenants may have the id
 * {@code 2026/17}. So ids are split only where tenants are known to be in use.
 *
 * @param known whether the caller knows that they are; otherwise a sample of the events decides
 */
@NullMarked
record Tenancy(boolean known) {

    /** An expression that is 1 for a tenant's event {@code e}. It reads the headers only if the id may be qualified. */
    static final String HAS_TENANT =
            "CASE WHEN e.aggregateid LIKE '%/%' AND e.headers LIKE '%" + TenantNames.ATTRIBUTE + "%' THEN 1 ELSE 0 END";

    /** CONCAT rules out an index range, whose upper bound on InnoDB can exclude characters above U+FFFF. */
    static final String ID_MATCHES = "CONCAT(e.aggregateid, '') LIKE ? ESCAPE '!'";

    private static final int SAMPLE = 100;
    private static final int NAMED = 10;

    /** The parameter of {@link #ID_MATCHES} for all ids of a tenant. */
    static String idsOf(String tenant) {
        return literal(TenantNames.prefix(tenant)) + "%";
    }

    private static String literal(String text) {
        return text.replaceAll("[!%_]", "!$0");
    }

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
        String query = "SELECT " + HAS_TENANT + " FROM " + place.table() + " e" + rows.where()
                + sql.syntax().limit(SAMPLE);
        return sql.list(row -> row.getInt(1), query, rows.parameters()).contains(1);
    }

    /** The tenant that a stored id names, if tenants are in use. */
    Optional<String> of(Sql sql, String storedId) throws SQLException {
        Optional<String> tenant = TenantNames.tenantIn(storedId);
        return tenant.isPresent() && isInUse(sql) ? tenant : Optional.empty();
    }

    /** The tenants that have rows in a table for an aggregate with this type and plain id. No index serves the search. */
    static NavigableSet<String> owners(Sql sql, String table, AggregateKey plain) throws SQLException {
        Conditions conditions =
                new Conditions().and("e.aggregatetype = ?", plain.type()).and(ID_MATCHES, "%/" + literal(plain.id()));
        if (!table.equals(AggregateRows.INBOX)) {
            conditions.and("e.channel = ?", plain.channel());
        }
        NavigableSet<String> owners = new TreeSet<>();
        String query = "SELECT DISTINCT e.aggregateid FROM " + table + " e" + conditions.where();
        for (String id : sql.strings(query, conditions.parameters())) {
            TenantNames.tenantIn(id)
                    .filter(tenant -> TenantNames.qualify(tenant, plain.id()).equals(id))
                    .ifPresent(owners::add);
        }
        return owners;
    }

    /** Names tenants in a message. */
    static String list(NavigableSet<String> tenants) {
        return tenants.stream().limit(NAMED).map(name -> "'" + name + "'").collect(Collectors.joining(", "))
                + (tenants.size() > NAMED ? " and " + (tenants.size() - NAMED) + " more" : "");
    }
}
