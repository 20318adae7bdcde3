package org.eeoutbox.relay.delivery.batch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.eeoutbox.relay.consumer.Attempt;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.TenantScope;
import org.eeoutbox.relay.consumer.TypedConsumer;
import org.eeoutbox.relay.consumer.TypedConsumer.Selection;
import org.eeoutbox.relay.delivery.call.Recipient;
import org.eeoutbox.relay.delivery.isolation.CallSubject;
import org.eeoutbox.relay.delivery.isolation.ConsumerTurn;
import org.eeoutbox.relay.delivery.route.Route;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.relay.delivery.schedule.CallSupervision;
import org.jspecify.annotations.Nullable;

/**
 * One consumer's calls for several events of one tenant, in one transaction. Used once, by one thread.
 *
 * <p>The calls share the request-scoped beans that {@code Tenants.runAs} has used. Each consumer has its own
 * transaction, so one can be a batch ahead of another. A deadlock with a batch uses no attempt of an idempotent
 * consumer in the same application.
 *
 * <p>A {@code REQUIRES_NEW} method that a call uses does not see the batch's earlier writes. If it waits for their
 * locks, the batch is rolled back after {@code slow-after}. The same can happen with a write-locked singleton EJB or a
 * Java lock.
 */
final class ConsumerBatch {

    private record Selected(BatchMember member, Selection selection) {}

    private final Recipient recipient;
    private final TypedConsumer consumer;
    private final ConsumerSupport support;
    private final TenantScope tenant;
    private final CallSupervision supervision;
    private final List<Selected> events = new ArrayList<>();
    private Optional<SharedTransaction> shared = Optional.empty();
    private Optional<Throwable> failure = Optional.empty();
    private boolean watchingCommit;
    private boolean cancelled;

    ConsumerBatch(Recipient recipient, ConsumerSupport support, TenantScope tenant, CallSupervision supervision) {
        this.recipient = recipient;
        this.consumer = recipient.consumer();
        this.support = support;
        this.tenant = tenant;
        this.supervision = supervision;
    }

    /** Adds an event to the batch. Returns false if the event has to be delivered singly. */
    boolean add(BatchMember member) {
        try {
            Attempt attempt = member.delivery().progressOf(consumer.name()).next(Optional.empty(), /* free= */ false);
            Selection selection = recipient.select(member.route().event(), tenant, attempt);
            return selection.calls().size() <= 1 && events.add(new Selected(member, selection));
        } catch (RuntimeException unreadable) {
            return false; // Single delivery reports the failure.
        }
    }

    int size() {
        return events.size();
    }

    /**
     * Calls the consumer in the order of {@link #add}, up to the first failure. If all calls succeed and commit, the consumer is
     * done with the events. Otherwise they are left to single delivery.
     *
     * @param current is given the transaction when it has begun, and null when it has ended
     * @return whether the consumer is done with them
     */
    boolean run(Consumer<@Nullable SharedTransaction> current) {
        Route route = events.get(0).member().route();
        var turn = new ConsumerTurn(recipient.isolation(), Recipient.subject(CallSubject.Kind.EVENT, route, null));
        if (turn.enter(/* last= */ false).isPresent()) {
            cancelled = true;
            return false;
        }
        boolean committed = false;
        try {
            committed = tenant.call(() -> {
                TenantScope steps = tenant.steps(() -> shared.orElseThrow()
                        .noteDifference("it or one of its interceptors does not restore the tenant"));
                return support.share(transaction -> {
                    shared = Optional.of(transaction);
                    current.accept(transaction);
                    return callAll(transaction, steps, turn);
                });
            });
        } catch (Exception e) { // Narayana throws a failed commit's RollbackException undeclared.
            failure = failure.or(() -> Optional.of(e));
        } finally {
            cancelled |= watchingCommit && !supervision.end();
            turn.leave();
            current.accept(null);
            support.resetTransaction();
        }
        if (!committed || cancelled) {
            return false;
        }
        events.forEach(
                each -> each.member().delivery().progressOf(consumer.name()).after(CallVerdict.DONE));
        events.forEach(each -> recipient.reportProcessed(each.member().route().event()));
        return true;
    }

    /** Calls the consumer for each event of the batch, and returns whether the transaction may commit. */
    private boolean callAll(SharedTransaction transaction, TenantScope steps, ConsumerTurn turn) {
        consumer.begin(transaction, steps);
        Call last = null;

        for (int i = 0; i < events.size() && transaction.difference().isEmpty(); i++) {
            Selection selection = events.get(i).selection();
            if (selection.calls().isEmpty()) {
                consumer.skip(selection.event().metadata(), steps);
            }
            for (Call call : selection.calls()) {
                last = call;

                last.outcome().join(transaction);
                if (!events.get(i).member().mayBeCalled(transaction, i == 0) || !begin(last, turn)) {
                    cancelled = true;
                    return false;
                }
                failure = recipient.observed(call, steps, turn);
                cancelled = !supervision.end();
                if (failure.isPresent()) {
                    turn.failed();
                } else {
                    turn.succeeded();
                }
                if (failure.isEmpty() && transaction.hasCallCommitted()) {
                    return true;
                }
                if (cancelled || failure.isPresent()) {
                    return false;
                }
            }
        }
        if (transaction.difference().isPresent()) {
            return false;
        }
        // The application's code runs during the commit too, so the commit is supervised as if it repeated the last
        // call.
        watchingCommit = last != null && begin(last, turn);
        cancelled = last != null && !watchingCommit;
        return !cancelled;
    }

    private boolean begin(Call call, ConsumerTurn turn) {
        return supervision.begin(call, turn) == CallSupervision.Admission.GRANTED;
    }

    /**
     * Whether the batch was refused, cancelled or abandoned. The channel's other consumers then do not get this batch.
     */
    boolean isWithdrawn() {
        return cancelled;
    }

    /** Why the consumer's results in a batch could differ from those of single delivery, if the batch has shown that. */
    Optional<String> difference() {
        return shared.flatMap(SharedTransaction::difference);
    }

    /** Returns the failure that has rolled the batch back. Its message may quote a payload. */
    Optional<Throwable> failure() {
        return failure;
    }
}
