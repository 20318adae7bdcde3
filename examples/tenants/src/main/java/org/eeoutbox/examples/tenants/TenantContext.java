package org.eeoutbox.examples.tenants;

import java.util.Optional;

public final class TenantContext {
    private static final ThreadLocal<Optional<String>> CURRENT = ThreadLocal.withInitial(Optional::empty);

    private TenantContext() {}

    public static Optional<String> get() {
        return CURRENT.get();
    }

    public static void set(Optional<String> tenant) {
        CURRENT.set(tenant);
    }
}
