package org.eeoutbox;

import org.jspecify.annotations.NullMarked;

/**
 * Cancels scheduled events: those with an {@link AvailableAt} member, and
 * {@linkplain OutboxMessage.Builder#cancellable() cancellable} messages.
 *
 * <pre>{@code
 * @Inject OutboxSchedule schedule;
 *
 * @Transactional
 * void pay(UUID orderId) {
 *     if (!schedule.cancel(PaymentOverdue.class, orderId).inTime()) {
 *         // The deadline has passed, and its event is published.
 *     }
 * }
 * }</pre>
 *
 * <p>A cancellation requires an active JTA transaction, and takes effect if and only if that commits. It runs on the
 * transaction's own connection and never waits for a broker. It includes events that were fired earlier in the same
 * transaction, but not those fired later: to reschedule, cancel and then fire again. The commit fails if
 * {@code cancel} has thrown.
 *
 * <p>An application-scoped CDI bean; inject it. Safe for use by several threads.
 *
 * <p>If an aggregate has several events of one type, some may have been released already, so compare
 * {@link Cancellation#count()}. Subtypes of one {@link Outboxed} class share its type, so naming that class cancels
 * them all. If the event's id is a UUID or an integer and the given id is not, {@code cancel} throws. If two
 * transactions cancel the same event, only one is in time.
 *
 * <p>At REPEATABLE READ, {@code cancel} misses an aggregate's first event if that was scheduled after the transaction's
 * first read; a rescheduled event is found. PostgreSQL at that level, and MariaDB with
 * {@code innodb_snapshot_isolation}, fail the transaction if the event has changed meanwhile. Retry it then, also after
 * an {@link OutboxStoreException}.
 */
@NullMarked
public interface OutboxSchedule {

    /**
     * Cancels an aggregate's scheduled events that have the channel and the type of an event class.
     *
     * @param eventClass a class that is marked {@link Outboxed}, or mapped in the configuration
     * @param aggregateId the value of the events' {@link AggregateId}, or its text form
     * @return whether the cancellation was in time
     * @throws OutboxTransactionRequiredException if no transaction is active or it can only roll back
     * @throws OutboxMessageException if the class is not such a class, or the id is null or of an unsupported type
     * @throws OutboxStoreException if the database fails; the transaction can then only roll back
     */
    Cancellation cancel(Class<?> eventClass, Object aggregateId);

    /**
     * Cancels the scheduled events that have the channel, the aggregate and the type of a message.
     *
     * @param like such as {@code OutboxMessage.about("order", id).type("order.reminder").build()}; its other parts are ignored
     * @return whether the cancellation was in time
     * @throws OutboxTransactionRequiredException if no transaction is active or it can only roll back
     * @throws OutboxMessageException if the message names a channel that the outbox does not have
     * @throws OutboxStoreException if the database fails; the transaction can then only roll back
     */
    Cancellation cancel(OutboxMessage like);
}
