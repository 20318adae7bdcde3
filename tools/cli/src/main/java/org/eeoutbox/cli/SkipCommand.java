package org.eeoutbox.cli;

import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Leaves out what an aggregate stands at. */
@Command(
        name = "skip",
        description = "Quarantine the event that blocks an aggregate and publish its successors."
                + " Breaks their order, so it needs --yes.")
final class SkipCommand extends AggregateCommand {

    @Parameters(index = "3", paramLabel = "EVENT", description = "ID of the blocking event.")
    private String event;

    @Override
    void check() {
        super.check();
        ConsumerOption.check(event, consumer());
    }

    @Override
    boolean needsYes() {
        return true;
    }

    @Override
    Outcome decide(OutboxOperations operations, AggregateKey aggregate, Intent intent) {
        return operations.skip(aggregate, ConsumerOption.row(finder(operations), event, consumer()), intent);
    }
}
