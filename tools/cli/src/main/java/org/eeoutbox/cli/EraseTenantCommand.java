package org.eeoutbox.cli;

import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Erases all rows of a tenant. */
@NullMarked
@Command(
        name = "erase-tenant",
        description =
                "Erase a tenant's events, scheduled and unpublished ones included, with their history and sequences."
                        + " Needs --yes and the database role outbox_eraser.")
final class EraseTenantCommand extends ChangeCommand {

    @Parameters(
            paramLabel = "NAME",
            description = "The tenant's name, exactly. If it starts with a hyphen, put -- before it.")
    private String tenant = "";

    @Override
    boolean needsYes() {
        return true;
    }

    @Override
    int change(OutboxOperations operations, Intent intent, Report report) {
        return report(operations.eraseTenant(tenant, intent));
    }
}
