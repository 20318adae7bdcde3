package org.eeoutbox.cli;

import java.util.List;
import java.util.Optional;
import org.eeoutbox.internal.operations.Finder;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.AggregateView;
import org.eeoutbox.operations.EventView;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.SearchResult;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Answers "What happened to order 42?". */
@Command(
        name = "inspect",
        description = "Show what happened to an aggregate or an event: on all channels, and at each consumer.")
@NullMarked
final class InspectCommand extends DatabaseCommand {

    /** {@code aggregate} is the view of the only match; with several matches, none is shown. */
    record Result(
            List<AggregateRef> matches, Optional<AggregateView> aggregate, List<EventView> events, List<String> notes) {

        boolean isEmpty() {
            return matches.isEmpty() && events.isEmpty();
        }
    }

    @Parameters(
            arity = "1..2",
            paramLabel = "[TYPE] ID",
            hideParamSyntax = true,
            description =
                    "An event's or an aggregate's ID, such as 42 or acme/42. Put the aggregate type first if several"
                            + " have that ID. If it starts with a hyphen, put -- before it.")
    private List<String> words = List.of();

    @Option(names = "--tenant", paramLabel = "NAME", description = "The tenant of the aggregate or event.")
    private @Nullable String tenant;

    @Option(names = "--limit", paramLabel = "N", description = "Events on one page. Default: 50.")
    private int limit = 50;

    @Option(names = "--after", paramLabel = "CURSOR", description = "Continue from the previous page's cursor.")
    private @Nullable String after;

    @Option(
            names = "--details",
            description =
                    "Print whole stack traces, all actions and sequences, and how parked events are stored. JSON always has them.")
    private boolean details;

    @Override
    void check() {
        if (limit < 1 || limit > OutboxInspection.MAX_PAGE) {
            throw bad("--limit must be from 1 to " + OutboxInspection.MAX_PAGE);
        }
    }

    @Override
    int run(OutboxOperations operations, Report report) {
        Result result = search();
        if (isJson()) {
            new JsonReport(out()).print(ViewJson.result(result));
        } else {
            new ViewText(out(), details).result(result);
        }
        if (result.isEmpty()) {
            tell(
                    "outboxctl: nothing in this database has the ID '" + Texts.cell(String.join(" ", words), 300) + "'."
                            + (tenant == null && database().hasTenants() ? " A tenant's aggregate needs --tenant." : "")
                            + " Its history may have expired or been erased, or be in the database of another service or store.");
            return Outboxctl.NOT_DONE;
        }
        return 0;
    }

    private Result search() {
        String id = words.get(words.size() - 1);
        SearchResult found = inspection().search(id, Optional.ofNullable(tenant));
        if (words.size() == 2) {
            return result(Finder.ofType(words.get(0), found), List.of(), found);
        }
        List<EventView> events = found.events();
        String canonical = Outboxctl.withHyphens(id);
        if (events.isEmpty() && !canonical.equals(id.strip())) {
            events = inspection().search(canonical, Optional.ofNullable(tenant)).events();
        }
        return result(found.aggregates(), events, found);
    }

    private Result result(List<AggregateRef> matches, List<EventView> events, SearchResult found) {
        return new Result(
                matches,
                matches.size() == 1
                        ? Optional.of(inspection().aggregate(matches.get(0), limit, Optional.ofNullable(after)))
                        : Optional.empty(),
                events,
                found.notes());
    }
}
