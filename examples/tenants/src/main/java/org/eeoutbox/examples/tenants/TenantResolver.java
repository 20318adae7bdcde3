package org.eeoutbox.examples.tenants;

import org.hibernate.context.spi.CurrentTenantIdentifierResolver;

public class TenantResolver implements CurrentTenantIdentifierResolver<String> {
    @Override
    public String resolveCurrentTenantIdentifier() {
        return TenantContext.get().orElseThrow(() -> new IllegalStateException("This thread has no tenant."));
    }

    @Override
    public boolean validateExistingCurrentSessions() {
        return true;
    }
}
