package org.eeoutbox.jpa.operations.view;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.eeoutbox.internal.log.LogText;
import org.eeoutbox.internal.log.ShellWord;
import org.eeoutbox.internal.operations.DiagnosedOverview.Suggestion;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.jpa.operations.audit.ReleasedSentences;
import org.eeoutbox.jpa.operations.view.ChannelWaits.Events;
import org.eeoutbox.jpa.store.presence.WrongDestination;
import org.jspecify.annotations.Nullable;

/**
 * Writes the commands that {@link StatusRules} suggests. Each only shows or previews something.
 *
 * @param events those that the row's cause is about
 * @param originalId the id under which their example was received, if it is a parked copy
 */
record StatusCommands(
        StatusRow row, @Nullable Events events, @Nullable String originalId) {

    /** Another producer's id may look like an option, or like the name of a file of arguments. */
    private static final Pattern PLAIN_ID = Pattern.compile("\\w[\\w.:/-]{0,254}");

    private static final String IN_TENANT_STORES = "in each tenant's store, which may have its parked events";

    List<Suggestion> show() {
        return events == null ? List.of() : List.of(showEvent());
    }

    List<Suggestion> closeGap() {
        return List.of(
                preview(null, "repair " + event() + " --set-header ce.previoussequence=", "its predecessor is lost"));
    }

    /** A single event that the row shows is retried by its id. */
    List<Suggestion> retry() {
        List<Suggestion> commands = new ArrayList<>(show());
        long failed =
                row.own().counts().quarantined().value() + row.own().waits().failed();
        if (failed > commands.size()) {
            String when = events == null
                    ? "for its " + LogText.count(failed, "failed event") + ", once fixed"
                    : "once the cause is fixed";
            commands.add(preview(when, "retry --failed --channel " + subject(), "cause fixed"));
        }
        return commands;
    }

    /** Other applications keep parking until they next read the reports, so the discard selects by the time at which it is run. */
    List<Suggestion> forget() {
        if (!requireNonNull(row.reported().missing())
                .node()
                .mayBeRetired(row.own().now())) {
            String find = "outboxctl find --channel " + subject() + " --state pending";
            return row.all().hasTenantStores()
                    ? List.of(new Suggestion(IN_TENANT_STORES, ShellWord.printable(find)))
                    : List.of();
        }
        List<Suggestion> commands = new ArrayList<>();
        commands.add(preview("if it was removed", "forget " + subject(), "removed on purpose"));
        String later = LogText.of(Liveness.NODE_RENEWAL.multipliedBy(2)) + " later, ";
        if (row.own().oldest() != null || row.own().holdsEventsBack()) {
            commands.add(discard(later + "for its parked events", "", "now"));
        }
        if (row.all().hasTenantStores()) {
            commands.add(discard(later + IN_TENANT_STORES, "", "now"));
        }
        return commands;
    }

    List<Suggestion> discardInTenantStores() {
        return List.of(discard(IN_TENANT_STORES, "", "now"));
    }

    List<Suggestion> finishCatchUp() {
        String options = requireNonNull(row.own().catchUp()).options();
        if (options.isEmpty()) {
            return List.of();
        }
        return List.of(preview(
                "if its catch-up has stopped",
                "catch-up --channel " + subject() + " " + options,
                "finish the catch-up"));
    }

    List<Suggestion> discardAll() {
        return List.of(discard("if it was removed", ""));
    }

    /** If only a class is unknown, a discard by type would also select the events of known classes. */
    List<Suggestion> discardType() {
        Events unknown = requireNonNull(events);
        if (ReleasedSentences.unknownClass(unknown.failure().error()).isPresent()) {
            return List.of(
                    showEvent(),
                    preview("if no release will take this event", "discard " + event(), "removed on purpose"));
        }
        String type = ShellWord.of(unknown.example().type());
        return List.of(showEvent(), discard("if no release will take that type", " --type=" + type));
    }

    /** The replay for a node that still runs. */
    List<Suggestion> replayLater() {
        Instant until = row.own().now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.HOURS);
        return replayUntil("once the wrong node has stopped", until);
    }

    List<Suggestion> replay() {
        return replayUntil(
                "to send the missing events",
                Collections.max(row.own().toReplay(), Comparator.comparing(WrongDestination::until))
                        .until());
    }

    private List<Suggestion> replayUntil(String when, Instant until) {
        Instant from = row.own().toReplay().get(0).from();
        return List.of(preview(
                when, "replay --channel " + subject() + " --from " + from + " --until " + until, "wrong destination"));
    }

    private Suggestion discard(String when, String filters) {
        return discard(when, filters, row.own().now().toString());
    }

    private Suggestion discard(String when, String filters, String until) {
        return preview(
                when,
                "discard --channel " + subject() + filters + " --include-unpublished --until " + until,
                "removed on purpose");
    }

    private Suggestion showEvent() {
        return new Suggestion(null, ShellWord.printable("outboxctl show " + event()));
    }

    private static Suggestion preview(@Nullable String when, String command, String reason) {
        return new Suggestion(
                when, ShellWord.printable("outboxctl " + command + " --reason '" + reason + "' --dry-run"));
    }

    private String event() {
        return originalId != null && PLAIN_ID.matcher(originalId).matches()
                ? originalId + consumerOption()
                : requireNonNull(events).example().id().toString();
    }

    private String subject() {
        return ShellWord.of(row.channel()) + consumerOption();
    }

    private String consumerOption() {
        return row.parkedFor()
                .map(parked -> " --consumer " + ShellWord.of(parked.consumer()))
                .orElse("");
    }
}
