package org.eeoutbox.cli;

import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.internal.operations.Finder;
import org.eeoutbox.operations.AggregateKey;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The consumer for which a command acts on one event or aggregate. */
@NullMarked
final class ConsumerOption {

    @Option(
            names = "--consumer",
            paramLabel = "NAME",
            description = "The consumer for which the event is parked or has failed.")
    private @Nullable String name;

    Optional<String> name() {
        return Optional.ofNullable(name);
    }

    AggregateKey key(Finder finder, AggregateKey aggregate) {
        return name == null ? aggregate : finder.key(aggregate, name);
    }

    /** The row that an ID means. Only with a consumer may that be another producer's ID, which need not be a UUID. */
    static UUID row(Finder finder, String id, Optional<String> consumer) {
        return consumer.map(name -> finder.row(Outboxctl.uuid(id), id, name).id())
                .orElseGet(() -> Outboxctl.id(id));
    }

    /** Rejects an ID that cannot mean a row. */
    static void check(String id, Optional<String> consumer) {
        if (consumer.isEmpty()) {
            Outboxctl.id(id);
        }
    }
}
