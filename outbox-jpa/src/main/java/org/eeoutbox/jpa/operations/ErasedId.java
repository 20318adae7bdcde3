package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.util.Optional;
import org.eeoutbox.internal.tenant.TenantNames;
import org.eeoutbox.jpa.jdbc.Sql;
import org.jspecify.annotations.NullMarked;

/**
 * The id of an aggregate that is erased.
 *
 * @param stored as the tables have it
 * @param amongTenants whether the tables have tenants' events
 */
@NullMarked
record ErasedId(String stored, boolean amongTenants) {

    static ErasedId of(Sql sql, Tenancy tenancy, String stored) throws SQLException {
        return new ErasedId(stored, tenancy.isInUse(sql));
    }

    Optional<String> tenant() {
        return amongTenants ? TenantNames.tenantIn(stored) : Optional.empty();
    }

    /** As the application, its errors and its operators write it. */
    String plain() {
        return tenant().isPresent() ? stored.substring(stored.indexOf('/') + 1) : stored;
    }
}
