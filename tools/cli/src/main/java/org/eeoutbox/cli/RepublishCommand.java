package org.eeoutbox.cli;

import java.util.UUID;
import java.util.function.Consumer;
import org.eeoutbox.internal.operations.EffectNotes;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import picocli.CommandLine.Command;

/** Sends given up events. */
@Command(
        name = "republish",
        description =
                "Retry many quarantined events, and reset their attempts. For one, use 'retry'. Filters and --all need --yes.")
final class RepublishCommand extends QuarantineCommand {

    @Override
    boolean needsYes() {
        return isBulk();
    }

    @Override
    Outcome one(OutboxOperations operations, UUID id, Intent intent) {
        return operations.republish(id, intent);
    }

    @Override
    BulkOutcome many(
            OutboxOperations operations, EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress) {
        explain(EffectNotes.beforeSending(inspection(), criteria));
        BulkOutcome outcome = operations.republish(criteria, intent, progress);
        if (outcome.matched() == 0) {
            tell(
                    "outboxctl: this selects only quarantined events. To include those that wait for a retry, use 'outboxctl retry --failed'.");
        }
        return outcome;
    }
}
