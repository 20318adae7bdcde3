package org.eeoutbox.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.internal.consumer.RepeatedFailures;
import org.eeoutbox.operations.EventCriteria;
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
        Page<ListedEvent> page = inspection().events(criteria.in(state), limit, Optional.ofNullable(after));
        report.page(Names.of(state), page);
        if (state == EventState.QUARANTINED && after == null && !isJson()) {
            nameFailedEvents(page.items().isEmpty());
        }
        return 0;
    }

    /**
     * A poison event may be retried for a day before the quarantine lists it. An empty list would suggest that nothing has
     * failed, so it is followed by the events with only a few attempts too.
     */
    private void nameFailedEvents(boolean nothingListed) {
        EventCriteria waiting = criteria.in(EventState.WAITING);
        List<Page<ListedEvent>> pages = new ArrayList<>(List.of(database().failingEvents(waiting, MAX_HINTS)));
        if (nothingListed) {
            pages.add(database().otherFailedEvents(waiting, MAX_HINTS));
        }
        List<ListedEvent> failed =
                pages.stream().flatMap(page -> page.items().stream()).toList();
        failed.stream().limit(MAX_HINTS).forEach(this::name);
        if (failed.size() > MAX_HINTS
                || pages.stream().anyMatch(page -> page.next().isPresent())) {
            tell("outboxctl: more events have failed. List them with --state waiting.");
        }
    }

    private void name(ListedEvent event) {
        String where = event.consumer()
                .map(name -> "in the consumer '" + name + "'")
                .orElse("on the channel '" + event.channel() + "'");
        int attempts = event.stored().failure().orElseThrow().attempts();
        String what = attempts < RepeatedFailures.ATTEMPTS
                ? "has failed " + where + ", and waits for a retry"
                : "keeps failing " + where + ", and is still retried after " + attempts + " attempts";
        // Another producer's id may be any text, which is not safe to paste into a shell.
        UUID id = Outboxctl.uuid(event.eventId()).orElse(event.stored().id());
        tell(Texts.lines("outboxctl: an event " + what + ". See 'outboxctl show " + id + tableOptions() + "'."));
    }
}
