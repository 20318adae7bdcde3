package org.eeoutbox.cli;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.EventDetails;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventPage;
import org.eeoutbox.operations.EventView;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.operations.ParkedEvent;

/** Text for people. */
final class TableReport implements Report {

    private static final int LONGEST_CELL = 60;
    // A consumer's error begins with its method and the exception's class. As the last column, it shifts no other.
    private static final int LONGEST_ERROR = 200;

    private static final List<String> HEADER =
            List.of("ID", "CHANNEL", "AGGREGATE", "SEQUENCE", "TYPE", "SINCE", "WAITING", "ATTEMPTS", "ERROR");

    private final PrintWriter out;

    TableReport(PrintWriter out) {
        this.out = out;
    }

    @Override
    public void page(String kind, EventPage page) {
        if (page.events().isEmpty()) {
            out.println("No " + kind + " events.");
            return;
        }
        boolean tenants =
                page.events().stream().anyMatch(event -> event.tenant().isPresent());
        List<List<String>> rows = new ArrayList<>(List.of(tenants ? withTenant(HEADER, "TENANT") : HEADER));
        for (EventInfo event : page.events()) {
            rows.add(tenants ? withTenant(row(event), cell(event.tenant().orElse(""))) : row(event));
        }
        table(rows);
        page.next().ifPresent(next -> out.println("Next page: --after " + next));
    }

    private static List<String> withTenant(List<String> row, String tenant) {
        List<String> cells = new ArrayList<>(row);
        cells.add(1, tenant);
        return cells;
    }

    private static List<String> row(EventInfo event) {
        return List.of(
                event.id().toString(),
                cell(event.aggregate().channel()),
                cell(event.aggregate().type() + " " + event.plainAggregateId()),
                sequence(event),
                cell(event.type()),
                event.since().toString(),
                event.waiting().map(waiting -> cell(waiting(waiting))).orElse(""),
                event.failure().map(failure -> "" + failure.attempts()).orElse(""),
                event.failure()
                        .map(failure -> Texts.cell(problem(event, failure), LONGEST_ERROR))
                        .orElse(""));
    }

    private static String problem(EventInfo event, EventInfo.Failure failure) {
        return (event.hasFailed() ? failure.kind() + ": " : "") + failure.error();
    }

    private static String cell(String text) {
        return Texts.cell(text, LONGEST_CELL);
    }

    private static String sequence(EventInfo event) {
        return event.sequence().isPresent() ? "" + event.sequence().getAsLong() : "";
    }

    private static String waiting(EventInfo.Waiting waiting) {
        return waiting.reason() + waiting.until().map(time -> " until " + time).orElse("");
    }

    void table(List<List<String>> rows) {
        int[] widths = new int[rows.get(0).size()];
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], width(row.get(i)));
            }
        }
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                line.append(row.get(i)).append(" ".repeat(widths[i] - width(row.get(i)) + 2));
            }
            out.println(line.toString().stripTrailing());
        }
    }

    private static int width(String cell) {
        return cell.codePointCount(0, cell.length());
    }

    @Override
    public void details(
            EventDetails details,
            List<ParkedEvent> parked,
            Optional<String> stackTrace,
            Optional<EventView> view,
            Optional<EventContent> content) {
        EventInfo event = details.event();
        line("event", event.id().toString());
        line("state", Names.of(event.state()) + " since " + event.since());
        event.tenant().ifPresent(tenant -> line("tenant", tenant));
        line("aggregate", event.aggregate().toString());
        parked.forEach(each -> parked(event, each));
        line("sequence", event.sequence().isPresent() ? sequence(event) : "none: unordered");
        line("type", event.type() + ", version " + event.version());
        line("occurred", event.occurredAt().toString());
        line(
                "payload",
                event.payloadBytes().isPresent() ? event.payloadBytes().getAsInt() + " bytes" : "none: a tombstone");
        event.waiting().ifPresent(waiting -> line("waiting", waiting(waiting)));
        event.failure().ifPresent(failure -> {
            line("attempts", "" + failure.attempts());
            line(event.hasFailed() ? "error" : "note", problem(event, failure));
        });
        stackTrace.ifPresent(trace -> line("trace", trace.strip().replace("\r\n", "\n")));
        details.block().ifPresent(block -> line("block", block(event, block)));
        view.ifPresent(found -> {
            out.println("consumers");
            new ViewText(out, false).consumers(found);
        });
        content.ifPresent(this::content);
    }

    private void parked(EventInfo shown, ParkedEvent parked) {
        String whose = "for the consumer " + parked.consumer() + " of the channel " + parked.channel();
        if (parked.event().id().equals(shown.id())) {
            line("parked", whose);
            line("original", parked.originalId().orElse("a record without an ID"));
        } else {
            line("copy", parked.event().id() + " is " + Names.of(parked.event().state()) + " " + whose);
        }
    }

    private static String block(EventInfo event, EventDetails.Block block) {
        String which = block.eventId().equals(event.id()) ? "this event" : "event " + block.eventId();
        return block.held()
                ? "the aggregate is blocked by " + which + " since " + block.since() + "; " + block.waiting()
                        + " events wait behind it"
                : "the aggregate has skipped " + which + " since " + block.since()
                        + "; the next event will name sequence " + block.previousSequence() + " as its predecessor";
    }

    private void content(EventContent content) {
        line("media type", content.contentType());
        line("headers", content.headers().orElse("none"));
        content.payload()
                .ifPresent(bytes -> out.println(Names.text(bytes)
                        .map(Texts::lines)
                        .orElseGet(() -> "base64: " + Base64.getEncoder().encodeToString(bytes))));
    }

    /** What follows a line break is indented, so that no value looks like another line of ours. */
    private void line(String name, String value) {
        String column = String.format("%-11s", name);
        out.println(column + Texts.lines(value).replace("\n", "\n" + " ".repeat(column.length())));
    }

    @Override
    public void outcomes(List<Outcome> outcomes, boolean dryRun) {
        for (Outcome outcome : outcomes) {
            String prefix = dryRun ? "Would be: " : "";
            out.println((outcome.done() ? prefix : "Nothing done. ")
                    + Texts.cell(outcome.explanation(), Integer.MAX_VALUE));
        }
    }

    @Override
    public void bulk(BulkOutcome outcome, boolean dryRun) {
        out.println((dryRun ? "Would be done: " : "Done: ") + outcome.done() + " of " + outcome.matched() + " events.");
        outcome.passedOver().forEach((reason, count) -> out.println("Passed over: " + count + " (" + reason + ")."));
    }
}
