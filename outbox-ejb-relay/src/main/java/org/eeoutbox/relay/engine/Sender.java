package org.eeoutbox.relay.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.broker.SendAbortedException;

/** Sends the events of one worker and takes the answers. Used by its thread alone; answers reach it through the mailbox. */
final class Sender {

    /** How often an event has to fail beside others that are confirmed until it is its own fault. */
    private static final int PROOFS = 2;

    /** One aggregate's pipeline may take this fraction of the batch's bytes, in case it is never acked. */
    private static final int PIPELINE_SHARE = 8;

    private static final Set<Trouble> NOT_THE_EVENTS = Set.of(Trouble.CHANNEL, Trouble.DESTINATION);

    private final Channel channel;
    private final RelayContext relay;
    private final LongSupplier clock;
    private final Mailbox mailbox;
    private final SendLedger ledger;
    private final long timeoutNanos;
    private final Destination destination;
    private final boolean pipelines;
    private long deadline;
    private long acks;
    private boolean retryIsNext;

    Sender(Channel channel, RelayContext relay, SendLedger ledger, Mailbox mailbox) {
        this.channel = channel;
        this.relay = relay;
        this.clock = relay.clock();
        this.ledger = ledger;
        this.mailbox = mailbox;
        this.destination = channel.destination();
        this.pipelines = relay.publisher().pipelines(channel.name());
        this.timeoutNanos = relay.config().sendTimeout().toNanos();
    }

    long acks() {
        return acks;
    }

    /** Starts the time in which sends may begin: the maximum hold, less a tenth for the settlement. */
    void openWindow() {
        long hold = relay.config().maxHold().toNanos();
        deadline = clock.getAsLong() + hold - hold / 10;
    }

    long untilWindowEnds(long now) {
        return deadline - now;
    }

    long untilTimeout(long now) {
        Send oldest = destination.tracksSends() ? null : ledger.oldestSent();
        return oldest == null ? Long.MAX_VALUE : timeoutNanos - (now - oldest.sentAt);
    }

    /** Prepares the sends of a claim, and returns the first of each chain. */
    List<Send> load(Batch batch, Claim claim, Set<Chain> busy, int limit) {
        List<Claimed> events = claim.events();
        Map<Chain, Claimed> unknown = new LinkedHashMap<>();
        List<Send> heads = batch.load(
                events,
                event -> isSkipped(event, busy, unknown),
                limit,
                relay.failures(),
                event -> new Send(event, batch, mailbox, clock));
        batch.direct =
                destination.open(() -> heads.stream().map(Send::chain).toList()).orElse(null);
        relay.listeners().claimed(batch.shard.id, events.size());
        if (!unknown.isEmpty()) {
            // An event cannot be postponed while it has predecessors in the claim.
            Map<Chain, Claimed> firsts =
                    events.stream().collect(Collectors.toMap(Chain::of, event -> event, (first, later) -> first));
            unknown.entrySet().removeIf(each -> !each.getValue().equals(firsts.get(each.getKey())));
        }
        List<Claimed> left = List.copyOf(unknown.values());
        batch.shard
                .unknown
                .delay(left, claim.more(), clock.getAsLong())
                .ifPresent(delay -> left.forEach(event -> postponeUnknown(batch, event, delay)));
        return heads;
    }

    private boolean isSkipped(Claimed event, Set<Chain> busy, Map<Chain, Claimed> unknown) {
        if (!busy.isEmpty() || !unknown.isEmpty()) {
            Chain chain = Chain.of(event);
            if (busy.contains(chain) || unknown.containsKey(chain)) {
                return true;
            }
        }
        if (event.fault().isPresent()
                || (relay.publisher().whyWrongStore(event.event()).isEmpty()
                        && destination.whyUnknown(event.event()).isEmpty())) {
            return false;
        }
        unknown.put(Chain.of(event), event);
        return true;
    }

    private void postponeUnknown(Batch batch, Claimed event, Duration delay) {
        Optional<String> wrongStore = relay.publisher().whyWrongStore(event.event());
        String reason =
                wrongStore.or(() -> destination.whyUnknown(event.event())).orElse("");
        if (wrongStore.isPresent()) {
            relay.publisher().keptInWrongStore(event.event(), reason);
        } else {
            destination.unclaimed(event.event(), reason);
        }
        String kind = wrongStore.isPresent() ? Failed.WRONG_STORE : Failed.UNKNOWN_TYPE;
        batch.postponeSkipped(
                new Send(event, batch, mailbox, clock),
                new Failed(event, false, kind, reason, Optional.of(delay), true));
    }

    /** Sends many events of each chain at once if the channel pipelines. Otherwise each follows its predecessor's ack. */
    void start(Batch batch, List<Send> heads) {
        batch.pipelined = pipelines
                && !batch.shard.stepwise
                && !channel.inTrouble()
                && ledger.overdueBytes() < relay.config().batchBytes() / 2;
        if (batch.pipelined) {
            sendAll(batch, heads);
        } else if (!heads.isEmpty()) {
            batch.shard.stepwise = false;
            heads.forEach(this::offer);
            sendReady(batch);
        }
    }

    private void sendAll(Batch batch, List<Send> heads) {
        List<Send> sends = new ArrayList<>(batch.sendable());
        for (Send head : heads) {
            if (head.claimed.isReplay()) {
                send(head);
            } else {
                Pipeline.unroll(head, relay.config().batchBytes() / PIPELINE_SHARE, sends);
            }
        }
        long now = clock.getAsLong();
        if (sends.isEmpty() || !maySend(batch, now)) {
            return;
        }
        sends.forEach(send -> markSent(send, now));
        try {
            List<CompletionStage<Void>> results = relay.publisher()
                    .publishAll(sends.stream().map(send -> send.event).toList());
            for (int i = 0; i < sends.size(); i++) {
                results.get(i).whenComplete(sends.get(i));
            }
        } catch (VirtualMachineError e) {
            throw e;
        } catch (Throwable e) {
            // It names no event. Sent one by one, the event that causes it fails alone.
            relay.listeners().workerFailed(channel.name(), e);
            sends.forEach(send -> send.accept(null, new SendAbortedException()));
        }
    }

    private void offer(Send send) {
        if (send.batch.pipelined && !send.batch.shard.stepwise) {
            sendAll(send.batch, List.of(send));
        } else if (destination.capacity() == Destination.UNLIMITED) {
            send(send);
        } else {
            send.batch.ready.add(send);
        }
    }

    /**
     * Whether a send can start. While stores compete for a destination, each worker may have one send in its queue, or a
     * store with a backlog would win every thread that becomes free.
     */
    boolean hasCapacity() {
        return destination.capacity() > 0 || (channel.shared().isContended() && ledger.oldestSent() == null);
    }

    /** Starts as many sends as the destination can take now. */
    void sendReady(Batch batch) {
        if (!batch.ready.isEmpty() && !maySend(batch, clock.getAsLong())) {
            batch.ready.clear();
        }
        if (batch.ready.isEmpty()) {
            return;
        }
        // One worker at a time. A send beyond the capacity could wait behind hanging calls, reserved for this node.
        synchronized (channel.shared()) {
            while (!batch.ready.isEmpty() && hasCapacity()) {
                send(batch.ready.remove(retryIsNext));
                retryIsNext = !retryIsNext;
            }
        }
    }

    private boolean maySend(Batch batch, long now) {
        return !relay.stop().requested() && batch.phase() == Batch.Phase.CLAIMED && untilWindowEnds(now) > 0;
    }

    private void markSent(Send send, long now) {
        send.sentAt = now;
        send.confirmedBefore = channel.suspects().confirmations();
        send.batch.move(send, SendState.SENT);
        relay.listeners().sent(send.event);
    }

    private void send(Send send) {
        long now = clock.getAsLong();
        if (!maySend(send.batch, now)) {
            return;
        }
        markSent(send, now);
        try {
            publish(send).whenComplete(send);
        } catch (VirtualMachineError e) {
            throw e;
        } catch (Throwable e) {
            // Whatever a connector throws is a failed send: it must not end the worker.
            send.accept(null, e);
        }
    }

    private CompletionStage<Void> publish(Send send) {
        if (send.batch.direct != null) {
            return send.batch.direct.send(send.event);
        }
        return send.claimed.isReplay()
                ? relay.publisher().replay(send.event)
                : relay.publisher().publish(send.event);
    }

    /** Takes the answers that have come, sends their successors, and gives up on those that are overdue. */
    void receive() {
        Send mail = mailbox.takeAll();
        while (mail != null) {
            Send next = mail.nextMail;
            mail.nextMail = null;
            answered(mail);
            mail = next;
        }
        long now = clock.getAsLong();
        while (untilTimeout(now) <= 0) {
            Send overdue = ledger.oldestSent();
            failed(
                    overdue,
                    new TimeoutException("No ack within " + relay.config().sendTimeout() + " from channel '"
                            + channel.name() + "' to event " + overdue.event.id()),
                    /* timedOut= */ true);
        }
    }

    private void answered(Send send) {
        Throwable failure = send.failure();
        if (send.state() != SendState.SENT) {
            // It has timed out or was aborted, and a later claim may have sent the event again.
            if (failure == null) {
                relay.listeners().ackedTooLate(send.event);
            } else if (NOT_THE_EVENTS.contains(relay.failures().sort(send.event, failure))) {
                channel.suspects().excuse(send.event.id());
            }
        } else if (send.pipeline == null || !send.pipeline.defers(send)) {
            Send next = send;
            while (next != null && next.failure() == null) {
                confirmed(next);
                next = next.pipeline == null ? null : next.pipeline.advance();
            }
            if (next != null) {
                failed(next, next.failure(), /* timedOut= */ false);
            }
        }
    }

    private void abort(Send send) {
        send.batch.move(send, SendState.ABORTED);
        relay.listeners().aborted(send.event);
    }

    private void confirmed(Send send) {
        send.batch.move(send, SendState.ACKED);
        acks++;
        channel.confirmed(send.event.id());
        if (send.claimed.isReplay()) {
            relay.listeners().replayed(send.event, send.nanosToAnswer());
        } else {
            relay.listeners().acked(send.event, send.nanosToAnswer());
        }
        if (send.successor != null) {
            offer(send.successor);
        }
    }

    private void failed(Send send, Throwable cause, boolean timedOut) {
        send.batch.shard.stepwise = true;
        if (send.pipeline != null) {
            send.pipeline.stop().forEach(this::abort);
        }
        ConsumerNack nack = nackOf(send);
        if (nack == null && cause instanceof SendAbortedException) {
            abort(send);
            return;
        }
        Failures failures = relay.failures();
        if (nack != null && nack.kind() == ConsumerNack.Kind.WAIT) {
            // Nothing is wrong with the event or with the channel, so there is nothing to classify.
            relay.listeners().aborted(send.event);
            send.batch.fail(send, failures.decided(send.claimed, nack, false));
            return;
        }
        relay.listeners().failed(send.event, cause);
        Trouble trouble = nack == null ? failures.sort(send.event, cause) : failures.sort(send.event, nack);
        switch (trouble) {
            case EVENT, PERMANENT ->
                send.batch.fail(
                        send,
                        nack == null
                                ? failures.attempt(send.claimed, cause, trouble == Trouble.PERMANENT)
                                : failures.decided(send.claimed, nack, trouble == Trouble.PERMANENT));
            case DESTINATION ->
                send.batch.fail(
                        send,
                        failures.later(send.claimed, cause, channel.suspects().postponed(send.event.id())));
            default -> uncertain(send, cause, trouble == Trouble.CHANNEL, timedOut);
        }
    }

    /**
     * PostgreSQL and H2 count a delay from the start of the claim's transaction. A consumer's delay must not end early, so it is
     * extended by the claim's age.
     */
    private ConsumerNack nackOf(Send send) {
        ConsumerNack nack = send.nack();
        return nack == null || send.batch.phase() != Batch.Phase.CLAIMED
                ? nack
                : nack.delayedBy(Duration.ofNanos(clock.getAsLong() - send.batch.openedAt));
    }

    /** The channel's fault, or not known whose. If the channel takes others, this event must not stand in their way. */
    private void uncertain(Send send, Throwable cause, boolean namesChannel, boolean timedOut) {
        Suspects suspects = channel.suspects();
        boolean channelsFault = namesChannel || timedOut && suspects.isExcused(send.event.id());
        int repeats = suspects.failed(send.event.id(), send.confirmedBefore, channelsFault);
        if (namesChannel) {
            suspects.excuse(send.event.id());
        }
        if (channelsFault && repeats > 0) {
            send.batch.fail(send, relay.failures().later(send.claimed, cause, repeats));
        } else if (!channelsFault && repeats >= PROOFS) {
            suspects.forget(send.event.id());
            send.batch.fail(send, relay.failures().attempt(send.claimed, cause, false));
        } else {
            send.batch.abandon(send, channelsFault || timedOut ? SendState.UNAVAILABLE : SendState.SUSPECTED, cause);
        }
    }
}
