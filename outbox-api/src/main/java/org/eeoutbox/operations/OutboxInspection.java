package org.eeoutbox.operations;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Shows the state of the outbox, as its tables hold it for all nodes together. A thread-safe CDI bean.
 *
 * <pre>{@code
 * for (ChannelStatus channel : inspection.overview().channels()) {
 *     out.println(channel.name() + ": " + channel.reason());
 * }
 * }</pre>
 *
 * <p>{@link #reveal} needs the role {@value OutboxOperations#ROLE}. The other methods also accept {@value #VIEWER_ROLE}
 * and never read payloads or headers. No method locks events, so one that moves during a call may be missed or counted
 * twice. Transactions, exceptions and the choice of store and tenant are as in {@link OutboxOperations}.
 */
@NullMarked
public interface OutboxInspection {

    /** The role that may read everything except payloads and headers. */
    String VIEWER_ROLE = "outbox-viewer";

    /** The largest page size. */
    int MAX_PAGE = 1_000;

    /**
     * Lists the stores, without reaching any of them.
     *
     * @return the same as {@link OutboxOperations#stores}
     */
    List<String> stores();

    /**
     * Chooses a store, as {@link OutboxOperations#store} does.
     *
     * @param name one of {@link #stores}
     * @return the inspection of that store alone
     * @throws org.eeoutbox.OutboxOperationException if there is no such store
     */
    OutboxInspection store(String name);

    /**
     * Reports each channel's state and backlog. The cost grows with neither backlog nor history.
     *
     * @return the overview
     */
    Overview overview();

    /**
     * Lists the consumers that running nodes have registered. One that was removed stays listed for up to 30 minutes.
     *
     * @return the consumers' names by channel, both sorted; empty if the database user may not read them
     */
    Map<String, List<String>> consumersByChannel();

    /**
     * Names the consumers that an operation on some events would affect. Call it before a bulk operation, whose result only counts.
     *
     * <pre>{@code
     * EventCriteria failed = EventCriteria.in(EventState.QUARANTINED).consumer("billing");
     * inspection.affectedConsumers(failed).forEach(each -> System.out.println(each.explanation()));
     * }</pre>
     *
     * @param criteria which events; all that match are read
     * @return one entry for each channel that has such events, sorted by channel; by default none
     */
    List<AffectedConsumers> affectedConsumers(EventCriteria criteria);

    /**
     * Groups all quarantined events by channel, event type and error kind.
     *
     * @return the 100 largest groups, largest first
     */
    List<QuarantineCause> quarantineCauses();

    /**
     * Lists the same events as {@link OutboxOperations#find}, each with its own id and sequence and with its consumer.
     *
     * @param criteria which events
     * @param limit the page size, from 1 to {@value #MAX_PAGE}
     * @param from {@link Page#next()} of the previous page; empty for the first page
     * @return one page
     */
    Page<ListedEvent> events(EventCriteria criteria, int limit, Optional<String> from);

    /**
     * Lists an aggregate's events in all states, newest first, as far back as history is retained.
     *
     * @param aggregate the aggregate
     * @param limit the page size, from 1 to {@value #MAX_PAGE}
     * @param from {@link Page#next()} of the previous page; empty for the first page
     * @return one page, and what blocks the aggregate
     */
    Timeline timeline(AggregateKey aggregate, int limit, Optional<String> from);

    /**
     * Shows what has happened to an aggregate: its events on all channels, each with its fate at the consumers whose data is
     * in this store. The cost grows with the aggregate's events and with the pending ones, not with the history or the inbox.
     *
     * @param aggregate the aggregate; {@link #search} finds its type
     * @param limit how many of its newest events to show, from 1 to {@value #MAX_PAGE}
     * @return the view, which has no events if the tables do not know the aggregate
     */
    default AggregateView aggregate(AggregateRef aggregate, int limit) {
        return aggregate(aggregate, limit, Optional.empty());
    }

    /**
     * Shows any page of the same view.
     *
     * @param aggregate the aggregate
     * @param limit the page size, from 1 to {@value #MAX_PAGE}
     * @param from {@link AggregateView#next()} of the previous page; empty for the first page
     * @return one page of events, with the totals of all pages
     */
    AggregateView aggregate(AggregateRef aggregate, int limit, Optional<String> from);

    /**
     * Looks up an id of unknown kind: that of an aggregate, an event, a received event or a parked copy.
     *
     * @param text the whole id, with or without blanks around it; a text that nothing can have finds nothing
     * @param tenant whose aggregate or event it is; empty for the current tenant, if there is one
     * @return all that has this id
     */
    SearchResult search(String text, Optional<String> tenant);

    /**
     * Lists the consumers that have rows in this database's inbox.
     *
     * @return at most {@value #MAX_PAGE}, by name
     * @throws org.eeoutbox.OutboxStoreException if the database user may not read the inbox; the message has the fix
     */
    List<ConsumerInfo> consumers();

    /**
     * Lists the channels that are {@linkplain OutboxOperations#pause paused} themselves. A channel that only waits for a paused
     * consumer has the same {@linkplain ChannelStatus#state state}, but is not listed, and resuming it has no effect.
     *
     * @return the names, sorted
     */
    List<String> pausedChannels();

    /**
     * Lists the consumers that are {@linkplain OutboxOperations#pauseConsumer paused}.
     *
     * @return by channel and name; none in a store other than the default one
     */
    List<ConsumerPause> pausedConsumers();

    /**
     * Lists the periods in which running consumers have missed events, until those are replayed or a day has passed.
     *
     * @return by channel, consumer and type; none in a store other than the default one
     */
    List<ConsumerGap> consumerGaps();

    /**
     * Lists the audit log, newest first.
     *
     * @param event restricts the list to one event and its parked copies; empty for all entries
     * @param limit the page size, from 1 to {@value #MAX_PAGE}
     * @param from {@link Page#next()} of the previous page; empty for the first page
     * @return one page
     */
    Page<AuditEntry> audit(Optional<UUID> event, int limit, Optional<String> from);

    /**
     * Reads an event's payload and headers. Returns them only after an audit entry with the action {@code reveal} is
     * committed.
     *
     * @param id the event
     * @param reason for the audit log; the rules of {@link Intent} apply
     * @return the content as stored; empty if there is no such event
     */
    Optional<EventContent> reveal(UUID id, String reason);
}
