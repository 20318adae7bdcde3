package org.eeoutbox.cli;

import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.ListedEvent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Page;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists events. */
@Command(name = "find", description = "List events that match all given filters.")
final class FindCommand extends DatabaseCommand {

    private static final int MAX_HINTS = 5;

    @Option(
            names = "--state",
            paramLabel = "STATE",
            defaultValue = "quarantined",
            description = "pending, waiting, quarantined (default) or published.")
    private EventState state;

    @Mixin
    private CriteriaOptions criteria;

    @Option(names = "--limit", defaultValue = "50", paramLabel = "N", description = "Page size. Default: 50.")
    private int limit;

    @Option(names = "--after", paramLabel = "CURSOR", description = "Continue from the previous page's cursor.")
    private String after;

    @Override
    CriteriaOptions criteria() {
        return criteria;
    }

    @Override
    boolean suitsParkedEvents() {
        return true;
    }

    /** A script's JSON keeps its rows. The history has each parked event a second time. */
    @Override
    void check() {
        if (!isJson() && state != EventState.PUBLISHED) {
            criteria.includeParked();
        }
    }

    @Override
    int run(OutboxOperations operations, Report report) {
        report.page(Names.of(state), inspection().events(criteria.in(state), limit, Optional.ofNullable(after)));
        if (state == EventState.QUARANTINED && after == null && !isJson()) {
            nameFailingEvents();
        }
        return 0;
    }

    /** A poison event may be retried for a day before the quarantine lists it. */
    private void nameFailingEvents() {
        Page<ListedEvent> failing = database().failingEvents(criteria.in(EventState.WAITING), MAX_HINTS);
        for (ListedEvent event : failing.items()) {
            String where = event.consumer()
                    .map(name -> "in the consumer '" + name + "'")
                    .orElse("on the channel '" + event.channel() + "'");
            // Another producer's id may be any text, which is not safe to paste into a shell.
            UUID id = Outboxctl.uuid(event.eventId()).orElse(event.stored().id());
            tell(Texts.lines("outboxctl: an event keeps failing " + where + ", and is still retried after "
                    + event.stored().failure().orElseThrow().attempts() + " attempts. See 'outboxctl show " + id
                    + tableOptions()
                    + "'."));
        }
        if (failing.next().isPresent()) {
            tell("outboxctl: more events keep failing. List them with --state waiting.");
        }
    }
}
