package org.eeoutbox.relay.consumer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.internal.consumer.CallOutcome;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.eeoutbox.relay.consumer.Dispatcher.Selection;

/** One consumer's calls for several events of one tenant, in one transaction. Used once, by one thread. */
public final class ConsumerBatch {

    /** How a batch has ended. */
    public sealed interface Result {}

    /** All events have had their effect. */
    public record Committed() implements Result {}

    /** The inbox has found a duplicate, or an event out of order. No call was made. */
    public record Refused() implements Result {}

    /** No event has had an effect in the database. The cause may quote a payload. */
    public record RolledBack(Throwable cause) implements Result {}

    /** It was rolled back, since the consumer's results could differ from those of single delivery. */
    public record Unsuitable(String reason) implements Result {}

    private record Member(Selection selection, CallObserver observer) {}

    /** Carries any failure of a call out of the transaction. */
    private static final class CallFailed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        CallFailed() {
            super(null, null, false, false);
        }
    }

    private final Dispatcher dispatcher;
    private final Invoker invoker;
    private final String channel;
    private final String consumer;
    private final TenantScope tenant;
    private final List<Member> members = new ArrayList<>();
    private Optional<Throwable> failure = Optional.empty();
    private Optional<SharedTransaction> shared = Optional.empty();
    private Optional<Call> last = Optional.empty();
    private Optional<CallObserver.Ending> commit = Optional.empty();

    ConsumerBatch(Dispatcher dispatcher, Invoker invoker, String channel, String consumer, TenantScope tenant) {
        this.dispatcher = dispatcher;
        this.invoker = invoker;
        this.channel = channel;
        this.consumer = consumer;
        this.tenant = tenant;
    }

    /** Adds an event, unless it has to be delivered singly. Its call passes through the observer. */
    public boolean add(Envelope event, CallObserver observer) {
        try {
            Selection selection = dispatcher.select(channel, consumer, event, tenant);
            return selection.methods().size() <= 1 && members.add(new Member(selection, observer));
        } catch (RuntimeException unreadable) {
            return false; // Its single delivery fails with the cause.
        }
    }

    /**
     * Calls the consumer in the order of {@link #add}, up to the first failure. An observer's {@code Error} is thrown on.
     *
     * @param commits sees the commit as a repetition of the last call, since the application's code runs there too
     */
    public Result run(CallObserver commits) {
        try {
            boolean committed = tenant.call(() -> {
                TenantScope steps = tenant.steps();
                return dispatcher.support().share(transaction -> callAll(transaction, steps, commits));
            });
            return committed ? new Committed() : unlessUnsuitable(new Refused());
        } catch (Exception e) { // Narayana throws a failed commit's RollbackException undeclared.
            return unlessUnsuitable(new RolledBack(failure.orElse(e)));
        } finally {
            try {
                commit.ifPresent(ending -> ending.ended(null));
            } finally {
                dispatcher.support().resetTransaction();
            }
        }
    }

    private Result unlessUnsuitable(Result result) {
        return shared.flatMap(SharedTransaction::difference)
                .<Result>map(Unsuitable::new)
                .orElse(result);
    }

    private void callAll(SharedTransaction transaction, TenantScope steps, CallObserver commits) {
        shared = Optional.of(transaction);
        List<SharedTransaction.Entry> entries = members.stream()
                .map(Member::selection)
                .map(each -> new SharedTransaction.Entry(
                        each.event().metadata(), !each.methods().isEmpty()))
                .toList();
        Duration patience = dispatcher.settings(channel).slowAfter();
        if (steps.call(() -> invoker.inRequest(() -> transaction.receive(consumer, entries, patience)))) {
            members.forEach(member -> call(member, transaction, steps));
            commit = last.map(commits::started);
        }
    }

    private void call(Member member, SharedTransaction transaction, TenantScope steps) {
        member.selection().methods().forEach((target, choice) -> {
            CallOutcome outcome = new CallOutcome(target.consumer().method());
            outcome.join(transaction);
            Call call = new Call(
                    channel,
                    consumer,
                    target.traits().name(),
                    member.selection().eventFor(choice),
                    outcome);
            last = Optional.of(call);
            failure = invoker.call(target, choice, call, steps, member.observer());
            if (failure.isPresent()) {
                throw new CallFailed();
            }
        });
    }
}
