package org.eeoutbox.jpa.operations.tables;

import java.sql.SQLException;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.internal.tenant.TenantNames;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;

/** Finds tenants' rows in SQL. */
public final class TenantRows {

    /** An expression that is 1 for a tenant's event {@code e}. It reads the headers only if the id may be qualified. */
    public static final String HAS_TENANT =
            "CASE WHEN e.aggregateid LIKE '%/%' AND e.headers LIKE '%" + TenantNames.ATTRIBUTE + "%' THEN 1 ELSE 0 END";

    /** CONCAT rules out an index range, whose upper bound on InnoDB can exclude characters above U+FFFF. */
    public static final String ID_MATCHES = "CONCAT(e.aggregateid, '') LIKE ? ESCAPE '!'";

    private static final int NAMED = 10;

    private TenantRows() {}

    /** Returns the name, or throws an {@link org.eeoutbox.OutboxOperationException} if no tenant can have it. */
    public static String validName(String tenant) {
        return EventCriteria.in(EventState.PENDING).tenant(tenant).tenant().orElseThrow();
    }

    /** The parameter of {@link #ID_MATCHES} for all ids of a tenant. */
    public static String idsOf(String tenant) {
        return literal(QualifiedId.prefix(tenant)) + "%";
    }

    private static String literal(String text) {
        return text.replaceAll("[!%_]", "!$0");
    }

    /** The tenants that have rows in a table for an aggregate with this type and plain id. No index serves the search. */
    public static NavigableSet<String> owners(Sql sql, String table, AggregateKey plain) throws SQLException {
        Fragment condition =
                Fragment.of("e.aggregatetype = ?", plain.type()).and(ID_MATCHES, "%/" + literal(plain.id()));
        if (!table.equals("outbox_inbox_sequence")) {
            condition = condition.and("e.channel = ?", plain.channel());
        }
        NavigableSet<String> owners = new TreeSet<>();
        for (String id : sql.strings(Fragment.of("SELECT DISTINCT e.aggregateid FROM " + table + " e")
                .where(condition))) {
            QualifiedId found = QualifiedId.parse(id);
            if (found.plain().equals(plain.id())) {
                found.tenant().ifPresent(owners::add);
            }
        }
        return owners;
    }

    /** Names tenants in a message. */
    public static String list(NavigableSet<String> tenants) {
        return tenants.stream().limit(NAMED).map(name -> "'" + name + "'").collect(Collectors.joining(", "))
                + (tenants.size() > NAMED ? " and " + (tenants.size() - NAMED) + " more" : "");
    }
}
