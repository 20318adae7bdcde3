package org.eeoutbox.jpa.operations.erase;

import static java.util.stream.Collectors.joining;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.internal.tenant.TenantNames;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.tables.Copies;
import org.eeoutbox.jpa.operations.tables.HistoryLookUp;
import org.eeoutbox.jpa.operations.tables.TenantRows;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.jpa.store.state.UnpublishedEvents;
import org.eeoutbox.operations.AggregateKey;

/**
 * Finds the copies that have a tenant but a plain aggregate id, because they were parked behind an event without a tenant. An
 * erasure of the plain id would delete them for all tenants, and that of a tenant's aggregate would miss them.
 */
final class StrayCopies {

    private static final int NAMED = 10;
    private static final String TENANT_HEADER = "ce." + TenantNames.ATTRIBUTE;

    private StrayCopies() {}

    /** Why an aggregate cannot be erased yet, if so. {@code keys} are its keys on all of its channels. */
    static Optional<String> obstacle(Sql sql, List<AggregateKey> keys) throws SQLException {
        List<UUID> ofOthers = new ArrayList<>();
        List<UUID> own = new ArrayList<>();
        for (AggregateKey key : keys) {
            if (!Copies.isCopy(key.channel())) {
                continue;
            }
            String id = key.id();
            for (String table : UnpublishedEvents.TABLES) {
                ofOthers.addAll(find(sql, table, key, id, name -> !QualifiedId.belongsTo(id, name)));
            }
            QualifiedId parsed = QualifiedId.parse(id);
            if (parsed.tenant().isPresent()) {
                String tenant = parsed.tenant().get();
                for (String table : UnpublishedEvents.TABLES) {
                    own.addAll(find(sql, table, key, parsed.plain(), tenant::equals));
                }
                own.addAll(HistoryLookUp.run(
                        sql, lookUp -> find(lookUp, AggregateRows.HISTORY, key, parsed.plain(), tenant::equals)));
            }
        }
        if (!ofOthers.isEmpty()) {
            return Optional.of("Nothing was erased, because tenants' events are parked under this ID too: "
                    + list(ofOthers) + ". Repair or discard what is ahead of them, and erase again when they have been"
                    + " delivered.");
        }
        return own.isEmpty()
                ? Optional.empty()
                : Optional.of("Nothing was erased, because events of this aggregate were parked behind one without a"
                        + " tenant: " + list(own) + ". Repair or discard what is ahead of them, erase each (--event)"
                        + " when it has been delivered, and then erase the aggregate again.");
    }

    /** A tenant's copies in a table whose ids are not that tenant's. */
    static List<UUID> ofTenant(Sql sql, String table, String tenant) throws SQLException {
        Fragment rows = Fragment.of(Copies.MAY_BE_COPY)
                .and("NOT (" + TenantRows.ID_MATCHES + ")", TenantRows.idsOf(tenant))
                .and("e.headers LIKE ? ESCAPE '!'", Headers.pattern(TENANT_HEADER, tenant));
        return find(sql, table, rows, tenant::equals);
    }

    /** Other tenants' copies in a table whose plain ids look like those of a tenant. */
    static List<UUID> underIdsOf(Sql sql, String table, String tenant) throws SQLException {
        Fragment rows = Fragment.of(Copies.MAY_BE_COPY)
                .and(TenantRows.ID_MATCHES, TenantRows.idsOf(tenant))
                .and("e.headers NOT LIKE ? ESCAPE '!'", Headers.pattern(TENANT_HEADER, tenant));
        return find(sql, table, rows, name -> !name.equals(tenant));
    }

    private static List<UUID> find(Sql sql, String table, AggregateKey key, String id, Predicate<String> ofTenant)
            throws SQLException {
        Fragment rows = Fragment.of(
                "e.aggregatetype = ? AND e.aggregateid = ? AND e.channel = ?", key.type(), id, key.channel());
        return find(sql, table, rows, ofTenant);
    }

    private static List<UUID> find(Sql sql, String table, Fragment rows, Predicate<String> ofTenant)
            throws SQLException {
        Fragment query = Fragment.of("SELECT e.id, e.channel, e.headers FROM " + table + " e")
                .where(rows.and("e.headers LIKE ?", "%" + TenantNames.ATTRIBUTE + "%"));
        List<Optional<UUID>> copies = sql.list(
                row -> {
                    String tenant =
                            Headers.fromDamagedColumn(row.getString("headers")).get(TENANT_HEADER);
                    boolean matches = Copies.isCopy(row.getString("channel"))
                            && tenant != null
                            && TenantNames.whyInvalid(tenant).isEmpty()
                            && ofTenant.test(tenant);
                    return matches ? Optional.of(sql.uuid(row, "id")) : Optional.empty();
                },
                query);
        return copies.stream().flatMap(Optional::stream).toList();
    }

    static String list(List<UUID> copies) {
        return copies.stream().limit(NAMED).map(UUID::toString).collect(joining(", "))
                + (copies.size() > NAMED ? " and " + (copies.size() - NAMED) + " more" : "");
    }
}
