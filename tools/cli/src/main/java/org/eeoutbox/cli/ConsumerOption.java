package org.eeoutbox.cli;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.internal.operations.Finder;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventInfo;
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

    /**
     * The row to repair or discard. Neither can be undone, so the consumer may be left out only if the event has failed in the one
     * consumer that still has it. Otherwise the operation rejects the event's ID, and names the consumers.
     */
    static UUID rowToChange(Finder finder, String id, Optional<String> consumer) {
        UUID row = row(finder, id, consumer);
        List<EventInfo> copies = consumer.isPresent() ? List.of() : finder.undeliveredCopies(row);
        return copies.size() == 1 && copies.get(0).hasFailed() ? copies.get(0).id() : row;
    }

    /** The rows to retry. Without a consumer, these are the rows of all consumers in which the event has failed. */
    static List<UUID> rowsToRetry(Finder finder, String id, Optional<String> consumer) {
        UUID row = row(finder, id, consumer);
        List<EventInfo> copies = consumer.isPresent() ? List.of() : finder.undeliveredCopies(row);
        List<UUID> failed =
                copies.stream().filter(EventInfo::hasFailed).map(EventInfo::id).toList();
        return failed.isEmpty() ? List.of(row) : failed;
    }

    /** Rejects an ID that cannot mean a row. */
    static void check(String id, Optional<String> consumer) {
        if (consumer.isEmpty()) {
            Outboxctl.id(id);
        }
    }
}
