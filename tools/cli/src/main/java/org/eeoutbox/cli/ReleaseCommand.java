package org.eeoutbox.cli;

import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import picocli.CommandLine.Command;

/** Tries what an aggregate stands at. */
@Command(name = "release", description = "Retry the event that blocks an aggregate. For many, use 'retry'.")
final class ReleaseCommand extends AggregateCommand {

    @Override
    Outcome decide(OutboxOperations operations, AggregateKey aggregate, Intent intent) {
        return operations.release(aggregate, intent);
    }
}
