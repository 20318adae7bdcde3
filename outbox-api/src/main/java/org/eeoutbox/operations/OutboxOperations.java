package org.eeoutbox.operations;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.eeoutbox.spi.Tenants;

/**
 * Looks at events and decides about those that the relay has given up, or tries in vain. A CDI bean; every call
 * needs the role {@value #ROLE}, except that {@link #find} and {@link #show} also accept
 * {@value OutboxInspection#VIEWER_ROLE}.
 *
 * <p>Each call works in transactions of its own: it suspends the caller's JTA transaction and is not undone by its
 * rollback. Operations on an aggregate wait until the relay lets go of its shard, usually for milliseconds and at most
 * for {@code outbox.relay.max-hold}. Every call that means to change something leaves one row in {@code outbox_audit},
 * also if it comes too late and changes nothing; one of many events leaves a row for each event that it changes, a
 * replay for each of its transactions.
 *
 * <p>With a {@link Tenants} bean, a call works in the store of the tenant that its criteria or key name. If they name none,
 * it works in the current tenant's store, and a key means the current tenant's aggregate, as it does when an event is fired.
 * An id that begins with a tenant's name and a slash names that tenant, so pass ids that may contain a slash to
 * {@link AggregateKey#ofTenant}. While a tenant is current, another tenant's aggregate can be changed only through
 * {@link #store}. Without a current tenant it works in the default store.
 * Criteria match all tenants of the store unless they name one.
 *
 * <pre>{@code
 * operations.erase(AggregateKey.ofTenant("acme", "orders", "order", "42"), false, Intent.because("OPS-17"));
 * operations.store("eu").pause("orders", Intent.because("OPS-18"));
 * }</pre>
 *
 * <p>All methods throw {@link org.eeoutbox.OutboxRoleRequiredException} if the caller lacks the role,
 * {@link org.eeoutbox.OutboxOperationException} if they are asked for something that cannot be, and
 * {@link org.eeoutbox.OutboxStoreException} if the database fails; its message tells whether the transaction that
 * failed can have changed anything.
 */
public interface OutboxOperations {

    /** The role that a caller needs. */
    String ROLE = "outbox-operator";

    /** The most events of one page. */
    int MAX_PAGE = 10_000;

    /**
     * Lists the stores, without reaching any of them. Also accepts {@value OutboxInspection#VIEWER_ROLE}.
     *
     * @return {@value Tenants#DEFAULT_STORE}, and then the names in {@link Tenants#stores}, sorted
     */
    List<String> stores();

    /**
     * Names the store of a tenant's new events. Also accepts {@value OutboxInspection#VIEWER_ROLE}.
     *
     * @param tenant the tenant's name
     * @return one of {@link #stores}
     * @throws org.eeoutbox.OutboxOperationException if that store is not listed
     */
    String storeOf(String tenant);

    /**
     * Chooses a store. The result checks the roles at each call, and writes to that store's audit. It ignores the current
     * tenant, so a key without a tenant means events that were stored without one.
     *
     * @param name one of {@link #stores}
     * @return thread-safe operations on that store alone
     * @throws org.eeoutbox.OutboxOperationException if there is no such store
     */
    OutboxOperations store(String name);

    /**
     * Lists events.
     *
     * @param criteria which ones
     * @param limit the most of them, from 1 to {@value #MAX_PAGE}
     * @param from where to begin: {@link EventPage#next()} of the page before; empty for the first page
     * @return a page; empty if there are none
     */
    EventPage find(EventCriteria criteria, int limit, Optional<String> from);

    /**
     * Tells all about one event but its content. Of an event that is in history and waits to be sent once more, the
     * waiting one; of one that was published several times, the last time.
     *
     * @param id the event
     * @return empty if there is none
     */
    Optional<EventDetails> show(UUID id);

    /**
     * Reads the stack trace of a waiting or quarantined event's last failure, with its causes. Its messages follow the rules
     * for the error: they are withheld for an encrypted event, and an erasure redacts them. Also accepts
     * {@value OutboxInspection#VIEWER_ROLE}.
     *
     * @param id the event, or a parked copy
     * @return at most 16,000 characters; empty if no exception was thrown
     */
    Optional<String> stackTrace(UUID id);

    /**
     * Finds events that are parked for consumers. The history is searched only if no unpublished event matches, which can
     * take as long as a {@link #find} there.
     *
     * @param id the id of a parked event, or the CloudEvents id of the event that was received
     * @return that parked event, or the received event's copies in the order of their channels; by default none
     */
    List<ParkedEvent> parked(String id);

    /**
     * What an event carries. Not audited, unlike {@link OutboxInspection#reveal}.
     *
     * @param id the event
     * @return the content of what {@link #show} tells about; empty if there is none
     */
    Optional<EventContent> content(UUID id);

    /**
     * Puts other content into an event that was given up or is tried again, which stays where it is; or into the first
     * pending one of its aggregate, which leaves at once. On a paused channel, any unpublished event can be repaired.
     * Whether consumers understand the new content is not checked.
     * The event keeps its tenant, and headers that name another one are rejected.
     *
     * @param id the event
     * @param repair what to replace
     * @param intent why
     * @return not done if the event is elsewhere, or if its content has {@linkplain Repair#ifUnchanged changed}
     */
    Outcome repair(UUID id, Repair repair, Intent intent);

    /**
     * Sends an event that was given up, with as many attempts as a new one. If its aggregate stands at it, the events
     * behind it follow once it is published; if the aggregate has gone on without it, it leaves late, on its own.
     * An event that has failed and awaits a retry is retried now, with all its attempts again.
     *
     * @param id the event
     * @param intent why
     * @return not done if the event is neither in quarantine nor awaits a retry
     */
    Outcome republish(UUID id, Intent intent);

    /**
     * Deletes an event that was given up or awaits a retry, the first pending one of its aggregate, or a waiting one that is unordered or
     * replayed: it will never be sent, though a broker may have it from before. If its aggregate stands at it, the events
     * behind it leave, and the first of them names the sequence before the deleted one as its predecessor. Unless the event is
     * parked, all consumers of its channel lose it. The explanation names them, or says that they are unknown.
     *
     * @param id the event
     * @param intent why
     * @return not done if the event is elsewhere
     */
    Outcome discard(UUID id, Intent intent);

    /**
     * Tries the event at which an aggregate stands now, without waiting for its next attempt or although it was given
     * up.
     *
     * @param aggregate which
     * @param intent why
     * @return not done if the aggregate stands at nothing, or if its event is due already
     */
    Outcome release(AggregateKey aggregate, Intent intent);

    /**
     * Lets an aggregate go on without the event that it stands at, which goes to quarantine or stays there. Unless the event is
     * parked, that applies to all consumers of its channel. The explanation names them, or says that they are unknown.
     *
     * @param aggregate which
     * @param event at which it stands, so that nobody skips the next one that another operator has not seen yet
     * @param intent why
     * @return not done if the aggregate stands at another event or at nothing
     */
    Outcome skip(AggregateKey aggregate, UUID event, Intent intent);

    /**
     * {@linkplain #republish(UUID, Intent) Republishes} many events, in transactions of at most 100.
     *
     * @param criteria which ones; in quarantine
     * @param intent why
     * @param progress is told what was done so far, after every transaction, on the caller's thread
     * @return what was done
     */
    BulkOutcome republish(EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress);

    /**
     * {@linkplain #discard(UUID, Intent) Discards} many events that were given up, in transactions of at most 100.
     * {@link OutboxInspection#affectedConsumers} names the consumers that lose them.
     *
     * @param criteria which ones; in quarantine
     * @param intent why
     * @param progress is told what was done so far, after every transaction, on the caller's thread
     * @return what was done
     */
    BulkOutcome discard(EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress);

    /**
     * Deletes the matching events whether they are pending, waiting, scheduled or quarantined, in short transactions. Pause the channel
     * first, or relays deliver some of them meanwhile. Replays, and channels that an external reader publishes, are passed over.
     *
     * <p>The remaining events keep their order, and name the last remaining one as their predecessor. The exception is an aggregate
     * that loses its newest event while it keeps an earlier unpublished one: its next event follows a gap. The report counts those.
     *
     * @param criteria in any state but {@link EventState#PUBLISHED}; all three are searched. Times mean when an event was fired or
     *     parked, and a consumer means only its parked events. Events that occur after the call began never match. An event that
     *     is parked after the end time still matches if the criteria cover both its own channel and its parked events; otherwise the
     *     report counts it in a note
     * @param intent the reason, and whether this is a dry run
     * @param progress gets the totals after every transaction, on the caller's thread
     * @return what was done
     * @throws org.eeoutbox.OutboxOperationException if the criteria have an error kind or are {@linkplain EventCriteria#scheduled
     *     scheduled}, since those can change between a preview and the operation
     */
    DiscardReport discardUnpublished(EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress);

    /**
     * Ends the back-off or the requested wait of the matching events, which keep their attempts. Scheduled and quarantined events
     * and running calls are not affected. An open circuit breaker still tries one event at a time, until a call succeeds.
     *
     * <pre>{@code
     * operations.retry(EventCriteria.in(EventState.WAITING).consumer("billing"), Intent.because("OPS-17"));
     * }</pre>
     *
     * @param criteria which ones; waiting
     * @param intent the reason, and whether this is a dry run
     * @return the number of events, and what else they wait for; not done if none was waiting for a later retry
     */
    Outcome retry(EventCriteria criteria, Intent intent);

    /**
     * {@linkplain #republish(UUID, Intent) Retries} all matching events that have failed, whether they await a retry or are
     * quarantined, in transactions of at most 100. Each gets all its attempts again. Running calls are not affected.
     *
     * @param criteria waiting or quarantined events; both states are searched. A channel includes the events that are parked for
     *     its consumers
     * @param intent the reason, and whether this is a dry run
     * @param progress gets the totals after every transaction, on the caller's thread
     * @return what was done
     */
    RetryReport retryFailed(EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress);

    /**
     * Deletes an aggregate's events, block and counter, and the inbox sequences of its type and id from any source. In the
     * audit and in other events' errors, replaces the id with {@code [erased]}. Brokers and archives keep their copies, and an event that is being
     * sent, or that an external reader finds in the WAL, may still arrive. Does the same on the channels
     * {@code <channel>@<consumer>}, which hold the events that are parked for this channel's consumers. Other channels keep
     * their events with this type and id, and the explanation names them.
     *
     * <p>Erases the aggregate of one tenant only. If the key means no tenant while tenants have an aggregate with its type and
     * id, the result names them and is not done.
     *
     * <p>Works in short transactions. After a failure, call it again: the aggregate may be blocked until then. If the
     * aggregate returns, it restarts at sequence 1, unless counter expiry or a restart of sequences has been used. The
     * database user needs the role {@code outbox_eraser}.
     *
     * @param aggregate what to erase
     * @param includeUnpublished whether to delete pending, waiting and quarantined events; otherwise they prevent the erasure
     * @param intent the reason; a dry run only counts
     * @return the rows per table
     */
    Erasure erase(AggregateKey aggregate, boolean includeUnpublished, Intent intent);

    /**
     * Deletes a published event from the history, for example because its payload contains a secret. The database user
     * needs the role {@code outbox_eraser}.
     *
     * @param id the event; the copies that were parked for its consumers are deleted too
     * @param intent the reason, and whether this is a dry run
     * @return not done if the event is unknown, or if a copy of it is pending, waiting or quarantined
     */
    Erasure erase(UUID id, Intent intent);

    /**
     * Deletes all events of a {@linkplain org.eeoutbox.spi.Tenants tenant}: pending, scheduled, waiting, quarantined and
     * parked ones, and the history. Also deletes its blocks, counters and inbox sequences, and replaces its aggregates' ids
     * in their audit entries. The inbox's keys stay until they expire, so that a redelivery takes no effect again.
     *
     * <p>Works in the tenant's store and in the default one; on a {@linkplain #store chosen store}, only there. Stop the
     * tenant's work first, since nothing here keeps it from firing. Brokers keep their copies, and an event that is being
     * sent may still arrive.
     *
     * <p>Scans the tables, and deletes in short transactions. After a failure, call it again. The database user needs the
     * role {@code outbox_eraser}.
     *
     * @param tenant its exact name; it need not exist any more
     * @param intent the reason; a dry run only counts
     * @return the rows per table; not done if there were none, or if some remain
     * @throws org.eeoutbox.OutboxOperationException if no tenant can have that name, or its store is no longer listed
     */
    Erasure eraseTenant(String tenant, Intent intent);

    /**
     * Sends published events once more, with their ids: whatever recognises duplicates will drop them. They leave in the
     * order in which they were published, beside new events, and stand in nobody's way. Events that wait already, or
     * that are in quarantine, are passed over. In transactions of at most 500. Events that were parked for a consumer match
     * only if the criteria name their channel or id, since replaying the original reaches that consumer too. An event that was
     * published several times in the period is sent and counted once, if it is among the first 500,000.
     *
     * @param criteria which ones; published, with a time. What is published after the call began is not among them
     * @param intent why
     * @param progress is told what was done so far, after every transaction, on the caller's thread
     * @return what was done
     */
    BulkOutcome replay(EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress);

    /**
     * Delivers published events to one {@code @Idempotent} consumer that has missed them, as in a {@link ConsumerGap}. No other
     * consumer and no broker gets them. An aggregate's missed events keep their order, and are retried or quarantined like
     * parked events. They may come after later events that the consumer has not missed.
     *
     * <p>On a channel that parks, no event that arrives after this call has begun overtakes a missed one. The consumer's new events
     * are parked until the call has queued the last missed event. If it fails or is killed before that, they stay parked, and the
     * {@link OutboxInspection#overview() overview} shows it. Call it again to finish. It changes no pause.
     *
     * <p>An event counts as missed if the inbox has no key of it for that consumer. So select none from before the consumer had its
     * present {@code @Idempotent} name, and none that is older than the inbox's retention.
     *
     * @param criteria published events, with a channel and a time range, and without a consumer
     * @param consumer the value of its {@code @Idempotent}
     * @param intent the reason, and whether this is a dry run
     * @param progress gets the totals after every transaction, on the caller's thread
     * @return the missed events; those that an operator has discarded are passed over
     * @throws org.eeoutbox.OutboxOperationException if no running application has the consumer, or its inbox cannot show what it has missed
     */
    BulkOutcome catchUp(EventCriteria criteria, String consumer, Intent intent, Consumer<BulkOutcome> progress);

    /**
     * Delivers missed events as {@link #catchUp(EventCriteria, String, Intent, Consumer)} does, but can select several types. Its dry
     * run also counts the events that would come out of order.
     *
     * @param criteria published events, with a channel and a time range, and without a consumer
     * @param types the event types to deliver; empty for all that the consumer takes
     * @param consumer the value of its {@code @Idempotent}
     * @param intent the reason, and whether this is a dry run
     * @param progress gets the totals after every transaction, on the caller's thread
     * @return the counts
     * @throws org.eeoutbox.OutboxOperationException if no running application has the consumer, or its inbox cannot show what it has missed
     */
    CatchUpReport catchUp(
            EventCriteria criteria, Set<String> types, String consumer, Intent intent, Consumer<BulkOutcome> progress);

    /**
     * Makes one consumer process a published event once more, so that its effect happens again. No other consumer and no
     * broker gets the event. The inbox keeps its key, and goes on ignoring redeliveries.
     *
     * <p>The request is stored as an unordered event on the channel {@code <channel>@<consumer>}. It may be processed after
     * later events of its aggregate, and is retried or quarantined like a parked event. An {@code @Idempotent} consumer
     * processes it exactly once, and any other at least once. If the consumer had processed a repaired copy, it gets that
     * content again.
     *
     * <pre>{@code
     * operations.reprocess(id, "billing", Intent.because("OPS-19: the invoice was lost"));
     * }</pre>
     *
     * @param id an event in the history, or a copy that was parked for this consumer and has been processed
     * @param consumer its name, which is the value of its {@code @Idempotent} if it has one
     * @param intent the reason, and whether this is a dry run
     * @return not done, with the cause, if no running application has the consumer, if that has not processed the event or is
     *     still to do so, or if the history no longer has the event
     */
    Outcome reprocess(UUID id, String consumer, Intent intent);

    /**
     * Stops the relays of a channel from taking up events; those in flight end. Events are captured as before.
     *
     * @param channel its name
     * @param intent why
     * @return not done if it is paused already, or unknown
     */
    Outcome pause(String channel, Intent intent);

    /**
     * Lets the relays of a channel go on.
     *
     * @param channel its name
     * @param intent why
     * @return not done if it is not paused, or unknown
     */
    Outcome resume(String channel, Intent intent);

    /**
     * Stops the calls of one consumer, on all nodes and for all tenants, until {@link #resumeConsumer}. Each node notices
     * that at its next heartbeat, and running calls finish. The pause lasts over restarts, and uses no attempts.
     *
     * <p>With {@code on-failure=park}, the consumer's events are parked in order, and the channel's other consumers go on.
     * Otherwise they all wait, and the events stay in the outbox or in the broker.
     *
     * @param channel as the consumer's {@code @Incoming} names it
     * @param consumer the value of its {@code @Idempotent}, or else the simple name of its class
     * @param intent the reason, and whether this is a dry run
     * @return done, with an explanation of who else waits; not done if it is paused already, if no node has reported
     *     the consumer to this store, which must be the default one
     */
    Outcome pauseConsumer(String channel, String consumer, Intent intent);

    /**
     * Ends a consumer's {@linkplain #pauseConsumer pause}. It then gets the events that it has missed, in order.
     *
     * @param channel as the consumer's {@code @Incoming} names it
     * @param consumer its name
     * @param intent the reason, and whether this is a dry run
     * @return not done if it is not paused, or unknown
     */
    Outcome resumeConsumer(String channel, String consumer, Intent intent);

    /**
     * Records that a consumer was removed on purpose, so that the overview stops reporting that no node runs it. Its parked events
     * and its inbox stay. A node that has the consumer reports it again.
     *
     * @param channel as the consumer's {@code @Incoming} named it
     * @param consumer its name
     * @param intent the reason, and whether this is a dry run
     * @return not done if a node runs it, or none has reported it
     */
    Outcome forgetConsumer(String channel, String consumer, Intent intent);

    /**
     * Makes every aggregate continue above all sequences issued so far, including those lost in a restore or an
     * asynchronous failover. Call it before the application writes again: stored events keep their sequences.
     *
     * <p>The next sequence is the database's time in microseconds since 1970, with 0 as its predecessor, so consumers see
     * no gap. Takes one short transaction for all channels. Safe to repeat, but cannot be undone.
     *
     * @param intent the reason, and whether this is a dry run
     * @return done, with the next sequence in its explanation
     */
    Outcome restartSequences(Intent intent);
}
