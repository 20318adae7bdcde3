package org.eeoutbox.jpa.capture;

import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.tenant.TenantNames;

/** Gives a message its tenant with this release's internal class. */
final class TenantIds {

    private TenantIds() {}

    static OutboxMessage qualify(String tenant, OutboxMessage message) {
        return TenantNames.qualify(tenant, message);
    }
}
