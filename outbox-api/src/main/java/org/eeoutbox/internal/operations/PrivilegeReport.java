package org.eeoutbox.internal.operations;

import java.util.Optional;

/** What the outbox's own {@link org.eeoutbox.operations.OutboxInspection} knows about its database user. */
public interface PrivilegeReport {

    /**
     * Checks whether the database user can do what a role of roles.sql can. It runs a few dozen statements.
     *
     * @param role the role's default name, such as {@code outbox_operator}
     * @return sentences that name what is missing and the fix; empty if nothing is
     */
    Optional<String> missingPrivileges(String role);
}
