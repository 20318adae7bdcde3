package org.eeoutbox.tests.tenants.app;

import org.eeoutbox.examples.tenants.TenantContext;
import org.eeoutbox.examples.tenants.TenantResolver;

/** With a default, whatever runs outside its tenant succeeds, in the wrong rows. */
public class DefaultingResolver extends TenantResolver {
    @Override
    public String resolveCurrentTenantIdentifier() {
        return TenantContext.get().orElse("fallback");
    }

    @Override
    public boolean isRoot(String tenant) {
        return tenant.equals("root");
    }
}
