package org.eeoutbox.cli;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.internal.operations.Finder;
import org.eeoutbox.internal.payload.Utf8Text;
import org.eeoutbox.operations.AffectedConsumers;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.CatchUpReport;
import org.eeoutbox.operations.DiscardReport;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.ListedEvent;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.operations.Page;

/** Text for people. */
final class TableReport implements Report {

    private static final int LONGEST_CELL = 60;
    private static final int LONGEST_ID = 255;
    /**
     * Qualified names can take 250 characters before an error gives its cause. A list has only an error's beginning, so one
     * that fills it ends with an ellipsis.
     */
    private static final int LONGEST_ERROR = EventInfo.Failure.LISTED_ERROR - 1;

    private static final List<String> HEADER = List.of(
            "ID", "CHANNEL", "CONSUMER", "AGGREGATE", "SEQUENCE", "TYPE", "SINCE", "WAITING", "ATTEMPTS", "ERROR");

    private final PrintWriter out;

    TableReport(PrintWriter out) {
        this.out = out;
    }

    @Override
    public void page(String kind, Page<ListedEvent> page) {
        if (page.items().isEmpty()) {
            out.println("No " + kind + " events.");
            return;
        }
        boolean tenants =
                page.items().stream().anyMatch(event -> event.stored().tenant().isPresent());
        List<List<String>> rows = new ArrayList<>(List.of(tenants ? withTenant(HEADER, "TENANT") : HEADER));
        for (ListedEvent event : page.items()) {
            rows.add(
                    tenants
                            ? withTenant(
                                    row(event), cell(event.stored().tenant().orElse("")))
                            : row(event));
        }
        table(rows);

        page.next().ifPresent(next -> out.println("Next page: --after " + next));
    }

    private static List<String> withTenant(List<String> row, String tenant) {
        List<String> cells = new ArrayList<>(row);
        cells.add(1, tenant);
        return cells;
    }

    private static List<String> row(ListedEvent listed) {
        EventInfo event = listed.stored();
        return List.of(
                Texts.cell(listed.eventId(), LONGEST_ID),
                cell(listed.channel()),
                cell(listed.consumer().orElse("")),
                cell(event.aggregate().type() + " " + event.plainAggregateId()),
                sequence(listed),
                cell(event.type()),
                event.since().toString(),
                event.waiting().map(waiting -> cell(EventText.waiting(waiting))).orElse(""),
                event.failure().map(failure -> "" + failure.attempts()).orElse(""),
                event.failure().map(failure -> problem(event, failure)).orElse(""));
    }

    private static String problem(EventInfo event, EventInfo.Failure failure) {
        return (event.hasFailed() ? Texts.cell(failure.kind(), LONGEST_ERROR) + ": " : "")
                + Texts.cell(failure.error(), LONGEST_ERROR);
    }

    private static String cell(String text) {
        return Texts.cell(text, LONGEST_CELL);
    }

    private static String sequence(ListedEvent event) {
        return event.eventSequence().isPresent() ? "" + event.eventSequence().getAsLong() : "";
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
    public void details(Finder.Found found, Optional<EventContent> content, boolean whole) {
        new EventText(out, found, whole).print();
        content.ifPresent(this::content);
    }

    private void content(EventContent content) {
        line("media type", content.contentType());
        line("headers", content.headers().orElse("none"));
        content.payload()
                .ifPresent(bytes -> out.println(Utf8Text.of(bytes)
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
    public void bulk(BulkOutcome outcome, List<AffectedConsumers> affected, boolean dryRun) {
        String prefix = dryRun ? "Would be done: " : "Done: ";
        out.println((outcome.done() == 0 ? "Nothing done: " : prefix) + outcome.done() + " of " + outcome.matched()
                + " events.");
        outcome.passedOver().forEach((reason, count) -> out.println("Passed over: " + count + " (" + reason + ")."));
    }

    @Override
    public void catchUp(CatchUpReport result, boolean dryRun) {
        bulk(result.outcome(), List.of(), dryRun);
        long overtaken = result.overtaken().orElse(0);
        if (overtaken > 0) {
            out.println("Out of order: " + overtaken
                    + " (the consumer has already processed a later event of their aggregate).");
        }
        if (dryRun && result.outcome().matched() > 0) {
            out.println(
                    "New events wait behind these if the channel parks. Otherwise, pause the channel until they have been processed.");
        }
    }

    @Override
    public void discard(DiscardReport result, boolean dryRun) {
        bulk(result.outcome(), result.affected(), dryRun);
        result.notes().forEach(note -> out.println(Texts.cell(note, Integer.MAX_VALUE)));
    }
}
