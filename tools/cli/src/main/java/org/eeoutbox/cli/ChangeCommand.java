package org.eeoutbox.cli;

import static org.eeoutbox.internal.payload.JsonProviders.jsonp;

import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import org.eeoutbox.OutboxException;
import org.eeoutbox.operations.AffectedConsumers;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import picocli.CommandLine.Option;

/** A command that changes something. */
abstract class ChangeCommand extends DatabaseCommand {

    @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "Reason to record in the audit.")
    private String reason;

    @Option(names = "--dry-run", description = "Run the command, report the result and roll back.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Confirm a change that cannot be undone.")
    private boolean yes;

    /** Whether the command needs a confirmation as it was given. */
    boolean needsYes() {
        return false;
    }

    /** Whether a missing confirmation turns the command into a dry run. It then still exits as one that was not done. */
    boolean previewsWithoutYes() {
        return false;
    }

    abstract int change(OutboxOperations operations, Intent intent, Report report);

    @Override
    final int run(OutboxOperations operations, Report report) {
        if (criteria().hasOnlyTimes()) {
            tell(Texts.lines(
                    "outboxctl: apart from the time, no filter limits this command. It applies to every channel ("
                            + String.join(", ", new TreeSet<>(database().channels())) + ")."));
        }
        boolean unconfirmed = needsYes() && !yes && !dryRun;
        dryRun |= unconfirmed;
        int exitCode = change(operations, intent(), report);
        if (dryRun && exitCode == 0 && needsYes() && !isJson() && !printsConfirmedCommand()) {
            tell(new ConfirmedCommand(spec()).advice("outboxctl: to make this change"));
        }
        return unconfirmed ? Outboxctl.NOT_DONE : exitCode;
    }

    /** Whether a dry run's result already includes the {@link ConfirmedCommand}. */
    boolean printsConfirmedCommand() {
        return false;
    }

    /** Looks at the reason before the database is asked for anything. */
    @Override
    void check() {
        intent();
    }

    final Intent intent() {
        Intent intent = Intent.because(reason);
        return dryRun ? intent.asDryRun() : intent;
    }

    @Override
    final boolean isConfirmed() {
        return yes || dryRun || !needsYes() || previewsWithoutYes();
    }

    /** Finds the rows of all IDs before it changes the first, and reports the finished changes even if a later one throws. */
    final int changeEach(
            List<String> ids, Function<String, List<UUID>> rowsOf, Function<UUID, Outcome> change, Report report) {
        List<List<UUID>> rows = ids.stream().map(rowsOf).toList();
        List<Outcome> outcomes = new ArrayList<>();
        for (int i = 0; i < ids.size(); i++) {
            try {
                rows.get(i).forEach(row -> outcomes.add(change.apply(row)));
            } catch (OutboxException e) {
                report(report, outcomes);
                tell("outboxctl: stopped at event " + ids.get(i));
                throw e;
            }
        }
        return report(report, outcomes);
    }

    final int report(Report report, List<Outcome> outcomes) {
        report.outcomes(outcomes, dryRun);
        return outcomes.stream().allMatch(Outcome::done) ? 0 : Outboxctl.NOT_DONE;
    }

    final int report(Report report, BulkOutcome outcome, List<AffectedConsumers> affected) {
        report.bulk(outcome, affected, dryRun);
        return exitCode(outcome);
    }

    static int exitCode(BulkOutcome outcome) {
        return outcome.done() > 0 && outcome.done() == outcome.matched() ? 0 : Outboxctl.NOT_DONE;
    }

    final int report(Erasure erasure) {
        if (isJson()) {
            JsonObjectBuilder rows = jsonp().createObjectBuilder();
            erasure.rows().forEach(rows::add);
            out().println(jsonp().createObjectBuilder()
                    .add("dryRun", dryRun)
                    .add("done", erasure.done())
                    .add("explanation", erasure.explanation())
                    .add("rows", rows)
                    .build());
        } else {
            out().println((dryRun && erasure.done() ? "Would be: " : "") + erasure.explanation());
            erasure.rows().forEach((table, count) -> out().println("  " + names().value(table) + ": " + count));
        }
        return erasure.done() ? 0 : Outboxctl.NOT_DONE;
    }

    final void name(List<AffectedConsumers> affected) {
        affected.forEach(each -> tell("outboxctl: " + Texts.cell(each.explanation(), Integer.MAX_VALUE)));
    }

    final void explain(List<String> notes) {
        notes.forEach(note -> tell("outboxctl: " + Texts.cell(note, Integer.MAX_VALUE)));
    }

    final void progress(BulkOutcome soFar) {
        if (soFar.matched() > 0) {
            tell("outboxctl: " + soFar.done() + " of " + soFar.matched() + " so far");
        }
    }
}
