package org.eeoutbox.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Erases an aggregate or a published event. */
@NullMarked
@Command(
        name = "erase",
        description =
                "Erase an aggregate from all tables, or one event from the history, with the copies parked for consumers."
                        + " Needs --yes and the database role outbox_eraser.")
final class EraseCommand extends ChangeCommand {

    @Parameters(
            paramLabel = "[CHANNEL TYPE ID]",
            hideParamSyntax = true,
            description = "The aggregate. If its ID starts with a hyphen, put -- before CHANNEL.")
    private List<String> aggregate = new ArrayList<>();

    @Option(names = "--event", paramLabel = "ID", description = "Erase this published event instead.")
    private @Nullable UUID event;

    @Option(
            names = "--include-unpublished",
            description = "Also delete the aggregate's pending, waiting and quarantined events.")
    private boolean includeUnpublished;

    @Mixin
    private TenantOption tenant = new TenantOption();

    @Override
    boolean namesTenant() {
        return tenant.isGiven();
    }

    @Override
    boolean needsYes() {
        return true;
    }

    @Override
    void check() {
        super.check();
        if (aggregate.size() != (event == null ? 3 : 0)) {
            throw bad("give either CHANNEL TYPE ID or --event");
        }
        if (event != null && tenant.isGiven()) {
            throw bad("--tenant applies to an aggregate; an event's ID needs none");
        }
        if (event != null && includeUnpublished) {
            throw bad("--include-unpublished applies to an aggregate; use 'discard' for an unpublished event");
        }
    }

    @Override
    int change(OutboxOperations operations, Intent intent, Report report) {
        Erasure erasure = event != null
                ? operations.erase(event, intent)
                : operations.erase(
                        tenant.key(aggregate.get(0), aggregate.get(1), aggregate.get(2)), includeUnpublished, intent);
        return report(erasure);
    }
}
