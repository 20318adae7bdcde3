package org.eeoutbox.internal.host;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A bean of a host that has its own security instead of Jakarta Security. Thread-safe. */
@NullMarked
public interface HostLogin {

    /**
     * Checks the caller of the current thread.
     *
     * @param roles of which one is enough
     * @return its name; empty if it is anonymous or has none of them
     */
    Optional<String> callerInAnyRole(List<String> roles);

    /**
     * Says how a caller gets a role.
     *
     * @return a sentence for an error message
     */
    String advice();

    /**
     * Describes a failed check in the host's terms, from which the host chooses an HTTP status.
     *
     * @return the cause for the outbox's exception; empty if the host has none
     */
    default Optional<RuntimeException> denial() {
        return Optional.empty();
    }
}
