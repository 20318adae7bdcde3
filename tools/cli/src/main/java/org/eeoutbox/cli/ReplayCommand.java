package org.eeoutbox.cli;

import java.util.List;
import org.eeoutbox.internal.operations.EffectNotes;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Sends history once more. */
@Command(
        name = "replay",
        description = "Publish events from the history again, with the same IDs. Needs --from, --until and --yes."
                + " Events that were parked for a consumer need --consumer.")
final class ReplayCommand extends ChangeCommand {

    @Mixin
    private CriteriaOptions criteria;

    @Override
    boolean needsYes() {
        return true;
    }

    @Override
    CriteriaOptions criteria() {
        return criteria;
    }

    @Override
    void check() {
        super.check();
        if (!criteria.hasTime()) {
            throw bad("replay needs a time range; set --from and --until");
        }
    }

    @Override
    int change(OutboxOperations operations, Intent intent, Report report) {
        EventCriteria events = criteria.in(EventState.PUBLISHED);
        List<String> notes = EffectNotes.beforeSending(inspection(), events);
        int exitCode = report(report, operations.replay(events, intent, this::progress), List.of());
        explain(notes);
        return exitCode;
    }
}
