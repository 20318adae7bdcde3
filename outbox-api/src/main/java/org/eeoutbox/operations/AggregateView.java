package org.eeoutbox.operations;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** What has happened to an aggregate, as far as one store's tables show it. Immutable; later releases may add methods. */
@NullMarked
public interface AggregateView {

    /**
     * Names the aggregate.
     *
     * @return with its tenant, if it has one
     */
    AggregateRef aggregate();

    /**
     * Lists a page of its events. The first page also has the older ones that block it, and up to a page of older quarantined ones.
     *
     * @return newest first, each event once; empty if the tables have none
     */
    List<EventView> events();

    /**
     * Tells whether the list is cut.
     *
     * @return whether the aggregate has older events than those listed
     */
    boolean truncated();

    /**
     * Tells where the next page begins.
     *
     * @return for {@link OutboxInspection#aggregate(AggregateRef, int, Optional)}; empty on the last page
     */
    default Optional<String> next() {
        return Optional.empty();
    }

    /**
     * Counts the events of all pages.
     *
     * @return capped if the aggregate has too many to read them all; the pages and the summary then cover the newest ones
     */
    default Count total() {
        return new Count(events().size(), truncated());
    }

    /**
     * Counts the events of all pages by consumer and state.
     *
     * @return by consumer
     */
    default List<Summary> summary() {
        return List.of();
    }

    /**
     * Names the events that later ones have to wait for, on a channel or at a consumer.
     *
     * @return their {@linkplain EventView#id ids}; the first page has all of these events
     */
    default List<String> blockers() {
        return List.of();
    }

    /**
     * Lists the operators' actions that name the aggregate but no event, such as a replay.
     *
     * @return newest first
     */
    List<AuditEntry> actions();

    /**
     * Shows the consumers' order checks, in a database that has received the aggregate's events and not fired them.
     *
     * @return by consumer; empty if the aggregate has events that were fired here
     */
    List<Progress> progress();

    /**
     * Says what could not be read, and what else limits this view.
     *
     * @return sentences for an operator; usually none
     */
    List<String> notes();

    /**
     * The highest sequence that has reached a consumer's inbox. It does not show that any event was processed, since skipped
     * and failed events move it too.
     *
     * @param consumer the consumer's name
     * @param source whose sequence it is, such as {@code /shop#orders}
     * @param sequence the highest one
     * @param seenOn the day of the last change
     */
    record Progress(String consumer, String source, long sequence, LocalDate seenOn) {}

    /**
     * One consumer's totals. The keys are the states' names in lower case.
     *
     * @param consumer empty for the events that have no known consumer, which are counted by their own state
     * @param states how many events have each {@linkplain ConsumerView#state state}
     * @param reprocessing the same for the operators' requests to process an event again
     */
    record Summary(Optional<String> consumer, Map<String, Integer> states, Map<String, Integer> reprocessing) {}
}
