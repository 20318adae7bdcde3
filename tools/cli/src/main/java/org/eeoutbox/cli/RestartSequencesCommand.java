package org.eeoutbox.cli;

import java.util.List;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;

/** Makes new events follow those that a restored database has lost. */
@NullMarked
@Command(
        name = "restart-sequences",
        description = "Continue all sequences above those lost in a restore or failover. Needs --yes.")
final class RestartSequencesCommand extends ChangeCommand {

    @Override
    boolean needsYes() {
        return true;
    }

    @Override
    int change(OutboxOperations operations, Intent intent, Report report) {
        return report(report, List.of(operations.restartSequences(intent)));
    }
}
