package org.eeoutbox.cli;

import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import picocli.CommandLine.Command;

/** Stops a channel. */
@Command(
        name = "pause",
        description = "Stop publishing a channel, or stop calling one consumer. New events are still stored.")
final class PauseCommand extends ChannelCommand {

    @Override
    Outcome decide(OutboxOperations operations, String channel, Intent intent) {
        return operations.pause(channel, intent);
    }

    @Override
    Outcome decide(OutboxOperations operations, String channel, String consumer, Intent intent) {
        return operations.pauseConsumer(channel, consumer, intent);
    }
}
