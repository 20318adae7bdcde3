package org.eeoutbox.operations;

import java.time.LocalDate;
import java.util.List;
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
     * Lists its newest events, and up to as many older ones that are quarantined or block it.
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
}
