package org.eeoutbox.cli;

import org.eeoutbox.operations.AggregateKey;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The tenant of the aggregate that a command names. */
@NullMarked
final class TenantOption {

    @Option(
            names = "--tenant",
            paramLabel = "NAME",
            description = "The aggregate's tenant. Without it, give the ID as it is stored, such as acme/42.")
    private @Nullable String tenant;

    boolean isGiven() {
        return tenant != null;
    }

    AggregateKey key(String channel, String type, String id) {
        return tenant == null ? new AggregateKey(channel, type, id) : AggregateKey.ofTenant(tenant, channel, type, id);
    }
}
