package org.eeoutbox.jpa.capture;

import java.util.Optional;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.tenant.QualifiedId;

/** Gives a message its tenant with this release's internal class. */
final class TenantIds {

    private TenantIds() {}

    static OutboxMessage qualify(String tenant, OutboxMessage message) {
        return QualifiedId.qualify(Optional.of(tenant), message);
    }
}
