package org.eeoutbox.cli;

import static java.util.Objects.requireNonNull;

import java.util.List;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Clears the status of a consumer that was removed on purpose. */
@NullMarked
@Command(name = "forget", description = "Stop expecting a consumer that was removed on purpose.")
final class ForgetCommand extends ChangeCommand {

    @Parameters(paramLabel = "CHANNEL", description = "Channel name.")
    private @Nullable String channel;

    @Option(names = "--consumer", required = true, paramLabel = "NAME", description = "The removed consumer.")
    private @Nullable String consumer;

    @Override
    int change(OutboxOperations operations, Intent intent, Report report) {
        return report(
                report, List.of(operations.forgetConsumer(requireNonNull(channel), requireNonNull(consumer), intent)));
    }
}
