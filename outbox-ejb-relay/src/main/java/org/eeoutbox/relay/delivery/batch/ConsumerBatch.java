package org.eeoutbox.relay.delivery.batch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.Dispatcher;
import org.eeoutbox.relay.consumer.Invocation;
import org.eeoutbox.relay.consumer.TenantScope;
import org.eeoutbox.relay.delivery.call.ChannelDeliveries;
import org.eeoutbox.relay.delivery.schedule.Watch;
import org.jspecify.annotations.Nullable;

/** One consumer's calls for several events of one tenant, in one transaction. Used once, by one thread. */
final class ConsumerBatch {

    private record Selected(Member member, Dispatcher.Selection selection) {}

    private final Dispatcher dispatcher;
    private final ChannelDeliveries channel;
    private final String consumer;
    private final TenantScope tenant;
    private final Watch watch;
    private final List<Selected> events = new ArrayList<>();
    private Optional<SharedTransaction> shared = Optional.empty();
    private Optional<Throwable> failure = Optional.empty();
    private boolean watchingCommit;
    private boolean withdrawn;

    ConsumerBatch(Dispatcher dispatcher, ChannelDeliveries channel, String consumer, TenantScope tenant, Watch watch) {
        this.dispatcher = dispatcher;
        this.channel = channel;
        this.consumer = consumer;
        this.tenant = tenant;
        this.watch = watch;
    }

    /** Adds an event, unless it has to be delivered singly. */
    boolean add(Member member, Envelope event) {
        try {
            Dispatcher.Selection selection = dispatcher.select(
                    channel.name(),
                    consumer,
                    event,
                    tenant,
                    member.event().attempt().apply(consumer));
            return selection.methods().size() <= 1 && events.add(new Selected(member, selection));
        } catch (RuntimeException unreadable) {
            return false; // Its single delivery fails with the cause.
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
        boolean committed = false;
        try {
            committed = tenant.call(() -> {
                TenantScope steps = tenant.steps(() -> shared.orElseThrow()
                        .noteDifference("it or one of its interceptors does not restore the tenant"));
                return dispatcher.support().share(transaction -> {
                    shared = Optional.of(transaction);
                    current.accept(transaction);
                    return callAll(transaction, steps);
                });
            });
        } catch (Exception e) { // Narayana throws a failed commit's RollbackException undeclared.
            failure = failure.or(() -> Optional.of(e));
        } finally {
            withdrawn |= watchingCommit && !watch.end();
            current.accept(null);
            dispatcher.support().resetTransaction();
        }
        if (!committed || withdrawn) {
            return false;
        }
        events.forEach(each -> each.member().event().consumers().remove(consumer));
        return true;
    }

    /** Returns whether the transaction may commit. */
    private boolean callAll(SharedTransaction transaction, TenantScope steps) {
        Duration lockTimeout = dispatcher.settings(channel.name()).slowAfter();
        steps.call(() -> dispatcher.inRequest(() -> {
            transaction.begin(consumer, lockTimeout);
            return true;
        }));
        Call last = null;
        for (int i = 0; i < events.size() && transaction.difference().isEmpty(); i++) {
            Dispatcher.Selection selection = events.get(i).selection();
            if (selection.methods().isEmpty()) {
                dispatcher.skip(channel.name(), consumer, selection.event().metadata(), steps);
            }
            for (Invocation method : selection.methods()) {
                last = method.call();
                last.outcome().join(transaction);
                if (!events.get(i).member().mayBeCalled(transaction, i == 0) || !begin(last)) {
                    withdrawn = true;
                    return false;
                }
                failure = channel.caller().invoke(method, steps);
                withdrawn = !watch.end();
                if (failure.isEmpty() && transaction.hasCallCommitted()) {
                    return true;
                }
                if (withdrawn || failure.isPresent()) {
                    return false;
                }
            }
        }
        if (transaction.difference().isPresent()) {
            return false;
        }
        // The application's code runs during the commit too, so that is watched as a repetition of the last call.
        watchingCommit = last != null && begin(last);
        withdrawn = last != null && !watchingCommit;
        return !withdrawn;
    }

    private boolean begin(Call call) {
        return watch.begin(call) == Watch.Admission.GRANTED;
    }

    /** Whether an event was taken from the batch, or the batch from its thread. Its other consumers then get no turn. */
    boolean isWithdrawn() {
        return withdrawn;
    }

    /** Why the consumer's results in a batch could differ from those of single delivery, if the batch has shown that. */
    Optional<String> difference() {
        return shared.flatMap(SharedTransaction::difference);
    }

    /** What has rolled the batch back. It may quote a payload. */
    Optional<Throwable> failure() {
        return failure;
    }
}
