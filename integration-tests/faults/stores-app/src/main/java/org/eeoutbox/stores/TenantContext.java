package org.eeoutbox.stores;

import java.util.Optional;

/** The tenant of the calling thread. */
final class TenantContext {

    private static final ThreadLocal<Optional<String>> CURRENT = ThreadLocal.withInitial(Optional::empty);

    private TenantContext() {}

    static Optional<String> current() {
        return CURRENT.get();
    }

    static void runAs(String tenant, Runnable call) {
        Optional<String> before = CURRENT.get();
        CURRENT.set(Optional.of(tenant));
        try {
            call.run();
        } finally {
            CURRENT.set(before);
        }
    }
}
