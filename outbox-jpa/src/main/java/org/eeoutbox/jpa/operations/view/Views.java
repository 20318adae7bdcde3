package org.eeoutbox.jpa.operations.view;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.AggregateView;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.ConsumerView;
import org.eeoutbox.operations.Count;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventView;
import org.eeoutbox.operations.SearchResult;

/** The inspection's results. They are public records, so that JSON-B and templates can read them. */
public final class Views {

    private Views() {}

    /** An {@link AggregateView}. */
    public record Aggregate(
            AggregateRef aggregate,
            List<EventView> events,
            boolean truncated,
            Optional<String> next,
            Count total,
            List<AggregateView.Summary> summary,
            List<String> blockers,
            List<AuditEntry> actions,
            List<AggregateView.Progress> progress,
            List<String> notes)
            implements AggregateView {

        /** Returns a copy of an aggregate's view with one more note. */
        public static Aggregate withNote(AggregateView view, String note) {
            List<String> notes =
                    Stream.concat(view.notes().stream(), Stream.of(note)).toList();
            return new Aggregate(
                    view.aggregate(),
                    view.events(),
                    view.truncated(),
                    view.next(),
                    view.total(),
                    view.summary(),
                    view.blockers(),
                    view.actions(),
                    view.progress(),
                    notes);
        }
    }

    /** An {@link EventView}. */
    public record Event(
            String id,
            Optional<AggregateRef> aggregate,
            Optional<String> channel,
            Optional<String> type,
            OptionalLong sequence,
            Optional<Instant> occurredAt,
            EventView.State state,
            Optional<EventInfo> stored,
            Optional<Instant> publishedAt,
            Optional<UUID> blockedBy,
            Optional<String> stackTrace,
            List<ConsumerView> consumers,
            List<AuditEntry> actions)
            implements EventView {}

    /** A {@link ConsumerView}. */
    public record Consumer(
            String name,
            ConsumerView.State state,
            String explanation,
            Optional<Instant> since,
            Optional<EventInfo.Failure> failure,
            Optional<String> stackTrace,
            Optional<EventInfo> copy,
            Optional<UUID> blockedBy,
            Optional<ConsumerView> reprocessing,
            List<AuditEntry> actions,
            boolean typed)
            implements ConsumerView {}

    /** A {@link SearchResult}. */
    public record Matches(List<AggregateRef> aggregates, List<EventView> events, List<String> notes)
            implements SearchResult {}
}
