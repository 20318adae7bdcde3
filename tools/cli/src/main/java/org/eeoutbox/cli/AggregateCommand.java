package org.eeoutbox.cli;

import java.util.List;
import java.util.Optional;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A decision about an aggregate that stands at an event. */
abstract class AggregateCommand extends ChangeCommand {

    @Parameters(index = "0", paramLabel = "CHANNEL", description = "Channel name.")
    private String channel;

    @Parameters(index = "1", paramLabel = "TYPE", description = "Aggregate type, such as order.")
    private String type;

    @Parameters(
            index = "2",
            paramLabel = "ID",
            description = "Aggregate ID. If it starts with a hyphen, put -- before CHANNEL.")
    private String id;

    @Mixin
    private TenantOption tenant;

    @Mixin
    private ConsumerOption consumer;

    final Optional<String> consumer() {
        return consumer.name();
    }

    abstract Outcome decide(OutboxOperations operations, AggregateKey aggregate, Intent intent);

    @Override
    Optional<String> aggregateChannel() {
        return consumer().isPresent() ? Optional.empty() : Optional.of(channel);
    }

    @Override
    int change(OutboxOperations operations, Intent intent, Report report) {
        AggregateKey key = consumer.key(finder(operations), tenant.key(channel, type, id));
        return report(report, List.of(decide(operations, key, intent)));
    }
}
