package org.eeoutbox.cli;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.internal.operations.Filters;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import picocli.CommandLine.Option;

/** Which events; all that is given must hold. */
final class CriteriaOptions {

    @Option(names = "--tenant", paramLabel = "NAME", description = "Only events of this tenant.")
    private String tenant;

    @Option(names = "--channel", paramLabel = "NAME", description = "Only events of this channel.")
    private String channel;

    @Option(
            names = "--consumer",
            paramLabel = "NAME",
            description = "Only events that are parked for this consumer, or have its error.")
    private String consumer;

    @Option(
            names = "--include-parked",
            description = "Let --channel also match the events that are parked for its consumers.")
    private boolean includeParked;

    @Option(names = "--aggregate-type", paramLabel = "TYPE", description = "Only events of this aggregate type.")
    private String aggregateType;

    @Option(names = "--aggregate-id", paramLabel = "ID", description = "Only events with this aggregate ID.")
    private String aggregateId;

    @Option(names = "--type", paramLabel = "TYPE", description = "Only events of this type.")
    private String type;

    @Option(names = "--error-kind", paramLabel = "KIND", description = "Only events whose last error is of this kind.")
    private String errorKind;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description = "Only events quarantined, published or (other states) created at or after this time:"
                    + " 2026-01-31, '2026-01-31 10:00', '2h ago', now. UTC unless you add an offset or a zone"
                    + " such as Europe/Berlin.")
    private TimeArgument from;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "Only events before this time. A date means the start of that day.")
    private TimeArgument until;

    /** Whether there is no filter, apart from the consumer. */
    boolean isEmpty() {
        return Stream.of(tenant, channel, aggregateType, aggregateId, type, errorKind, from, until)
                .allMatch(value -> value == null);
    }

    /** Whether there is a time, but nothing that tells one event from another of that period. */
    boolean hasOnlyTimes() {
        return (from != null || until != null)
                && Stream.of(tenant, channel, consumer, aggregateType, aggregateId, type, errorKind)
                        .allMatch(value -> value == null);
    }

    boolean hasUntil() {
        return until != null;
    }

    boolean hasTime() {
        return from != null && until != null;
    }

    EventCriteria in(EventState state) {
        return new Filters(
                        Optional.ofNullable(tenant),
                        Optional.ofNullable(channel),
                        consumer(),
                        includeParked,
                        Optional.ofNullable(aggregateType),
                        Optional.ofNullable(aggregateId),
                        Optional.ofNullable(type),
                        Optional.ofNullable(errorKind),
                        Optional.ofNullable(from).map(TimeArgument::instant),
                        Optional.ofNullable(until).map(TimeArgument::instant))
                .in(state);
    }

    Optional<String> channel() {
        return Optional.ofNullable(channel);
    }

    Optional<String> consumer() {
        return Optional.ofNullable(consumer);
    }

    boolean includesParked() {
        return includeParked || consumer != null;
    }

    void includeParked() {
        includeParked = true;
    }

    /** Whether an aggregate id is given that cannot be a tenant's. */
    boolean hasIdWithoutTenant() {
        return tenant == null
                && aggregateId != null
                && QualifiedId.parse(aggregateId).tenant().isEmpty();
    }

    /** How times without a zone were read. */
    List<String> timeNotes() {
        return Stream.concat(note("--from", from), note("--until", until)).toList();
    }

    private static Stream<String> note(String option, TimeArgument time) {
        return time == null || time.explicit()
                ? Stream.empty()
                : Stream.of(option + " is " + time.instant() + " (UTC)");
    }
}
