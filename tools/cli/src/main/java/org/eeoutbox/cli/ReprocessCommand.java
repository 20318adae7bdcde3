package org.eeoutbox.cli;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.UUID;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Asks one consumer to process an event again. */
@Command(
        name = "reprocess",
        description = "Make one consumer process a published event once more."
                + " Its effect will happen again, so it needs --yes.")
@NullMarked
final class ReprocessCommand extends ChangeCommand {

    @Parameters(paramLabel = "ID", description = "Event ID, or the ID of the consumer's processed parked copy.")
    private @Nullable UUID id;

    @Option(
            names = "--consumer",
            required = true,
            paramLabel = "NAME",
            description = "The consumer, as 'outboxctl inspect' names it.")
    private @Nullable String consumer;

    @Override
    boolean needsYes() {
        return true;
    }

    @Override
    String consequence() {
        return "The consumer's effect will happen again";
    }

    @Override
    int change(OutboxOperations operations, Intent intent, Report report) {
        return report(report, List.of(operations.reprocess(requireNonNull(id), requireNonNull(consumer), intent)));
    }
}
