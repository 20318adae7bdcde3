package org.eeoutbox.cli;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.eeoutbox.internal.operations.EffectNotes;
import org.eeoutbox.jpa.store.state.CatchUpHold;
import org.eeoutbox.operations.CatchUpReport;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Delivers the events that one consumer has missed. */
@Command(
        name = "catch-up",
        description =
                "Deliver published events to one @Idempotent consumer that has missed them, and to no other. Needs --yes.")
@NullMarked
final class CatchUpCommand extends ChangeCommand {

    @Option(names = "--channel", required = true, paramLabel = "NAME", description = "The events' channel.")
    private String channel = "";

    @Option(
            names = "--consumer",
            required = true,
            paramLabel = "NAME",
            description = "The value of the consumer's @Idempotent.")
    private String consumer = "";

    @Option(names = "--type", paramLabel = "TYPE", description = "Only events of this type. Can be repeated.")
    private List<String> types = new ArrayList<>();

    @Option(
            names = "--from",
            required = true,
            paramLabel = "TIME",
            description = "Only events published at or after this time, such as '2h ago'. UTC unless you add a zone.")
    private @Nullable TimeArgument from;

    @Option(
            names = "--until",
            required = true,
            paramLabel = "TIME",
            description = "Only events published before this time.")
    private @Nullable TimeArgument until;

    @Override
    boolean needsYes() {
        return true;
    }

    @Override
    int change(OutboxOperations operations, Intent intent, Report report) {
        EventCriteria events = EventCriteria.in(EventState.PUBLISHED)
                .channel(channel)
                .between(requireNonNull(from).instant(), requireNonNull(until).instant());
        if (!intent.dryRun()) {
            explain(List.of(CatchUpHold.advice(channel, consumer)));
        }
        CatchUpReport result = operations.catchUp(events, Set.copyOf(types), consumer, intent, this::progress);
        report.catchUp(result, intent.dryRun());
        if (inspection() instanceof EffectNotes notes) {
            explain(notes.afterCatchUp(
                    events, Set.copyOf(types), consumer, result.outcome().matched()));
        }
        return exitCode(result.outcome());
    }
}
