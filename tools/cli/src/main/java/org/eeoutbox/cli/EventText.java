package org.eeoutbox.cli;

import java.io.PrintWriter;
import java.util.Map;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.Sequences;
import org.eeoutbox.internal.operations.EventWords;
import org.eeoutbox.internal.operations.Finder;
import org.eeoutbox.operations.EventDetails;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.ListedEvent;
import org.eeoutbox.operations.ParkedEvent;
import org.jspecify.annotations.NullMarked;

/** One event as {@code show} prints it. Without the details, it fits a screen. */
@NullMarked
final class EventText {

    private final ViewText text;
    private final Finder.Found found;
    private final EventInfo event;
    private final boolean isCopy;

    EventText(PrintWriter out, Finder.Found found, boolean details) {
        this.text = new ViewText(out, details);
        this.found = found;
        this.event = found.details().event();
        this.isCopy = !found.listed().channel().equals(event.aggregate().channel());
    }

    void print() {
        ListedEvent listed = found.listed();
        field("event", EventWords.title(event));
        field("id", listed.eventId());
        event.tenant().ifPresent(tenant -> field("tenant", tenant));
        field("channel", listed.channel());
        listed.consumer().ifPresent(consumer -> field("consumer", consumer));
        if (text.shows(listed.eventSequence())) {
            field("sequence", Long.toString(listed.eventSequence().getAsLong()));
        }
        field(
                "payload",
                event.payloadBytes().isPresent() ? event.payloadBytes().getAsInt() + " bytes" : "none: a tombstone");
        if (text.details()) {
            storage();
        }
        field("state", state());
        event.waiting().ifPresent(waiting -> field("waiting", event.hasFailed() ? waiting.reason() : waiting(waiting)));
        text.failure("", event, found.stackTrace());
        found.details().block().ifPresent(block -> field("block", block(block)));
        found.view().ifPresent(view -> {
            text.out().println("consumers");
            text.consumers(view, Map.of(), event.id());
        });
        if (!text.details() && (event.hasFailed() || !found.parked().isEmpty())) {
            text.out().println("Add --details for whole stack traces.");
        }
    }

    /** Why an event waits, and what will happen at its due time. */
    static String waiting(EventInfo.Waiting waiting) {
        String due =
                switch (waiting.reason()) {
                    case "retry" -> "next retry at ";
                    case "running" -> "running, reserved until ";
                    case "scheduled", "delayed" -> waiting.reason() + " until ";
                    default -> waiting.reason() + ", due at ";
                };
        return waiting.until().map(time -> due + time).orElse(waiting.reason());
    }

    /** "Published" alone would hide that a consumer has failed. */
    private String state() {
        StringBuilder state = new StringBuilder(Names.of(event.state()) + " since " + event.since());
        for (ParkedEvent parked : found.parked()) {
            if (!parked.event().id().equals(event.id())) {
                state.append("; " + Names.of(parked.event().state()) + " for " + parked.consumer());
            }
        }
        return state.toString();
    }

    private void storage() {
        if (found.listed().eventSequence().isEmpty()) {
            field("sequence", isCopy ? "none known" : "none: unordered");
        }
        Sequences.explain(Stream.of(found.listed().eventSequence())).ifPresent(note -> field("note", note));
        field("type", event.type() + ", version " + event.version());
        field(isCopy ? "parked" : "occurred", event.occurredAt().toString());
        for (ParkedEvent parked : found.parked()) {
            EventInfo copy = parked.event();
            field("copy", copy.id() + " on " + copy.aggregate().channel() + " is " + Names.of(copy.state()));
        }
    }

    /** A block among copies has their IDs and their count of sequences. */
    private String block(EventDetails.Block block) {
        String other = (isCopy ? "" : "event ") + text.blocker(block.eventId(), isCopy);
        String which = (block.eventId().equals(event.id()) ? "this event" : other) + " since " + block.since();
        if (block.held()) {
            return "the aggregate is blocked by " + which + "; " + block.waiting()
                    + (block.waiting() == 1 ? " event waits" : " events wait") + " behind it";
        }
        String next = "; the next event will name sequence " + block.previousSequence() + " as its predecessor";
        return "the aggregate has skipped " + which + (isCopy || !text.details() ? "" : next);
    }

    private void field(String name, String value) {
        text.field("", name, value);
    }
}
