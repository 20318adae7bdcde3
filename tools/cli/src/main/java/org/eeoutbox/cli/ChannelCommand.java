package org.eeoutbox.cli;

import java.util.List;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A decision about a channel. */
abstract class ChannelCommand extends ChangeCommand {

    @Parameters(paramLabel = "CHANNEL", description = "Channel name.")
    private String channel;

    @Option(
            names = "--consumer",
            paramLabel = "NAME",
            description = "Apply to this consumer of the channel, and not to publishing.")
    private String consumer;

    abstract Outcome decide(OutboxOperations operations, String channel, Intent intent);

    abstract Outcome decide(OutboxOperations operations, String channel, String consumer, Intent intent);

    @Override
    int change(OutboxOperations operations, Intent intent, Report report) {
        return report(
                report,
                List.of(
                        consumer == null
                                ? decide(operations, channel, intent)
                                : decide(operations, channel, consumer, intent)));
    }
}
