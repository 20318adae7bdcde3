package org.eeoutbox.relay.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.eeoutbox.relay.engine.SendResult.Acked;
import org.eeoutbox.relay.engine.SendResult.Decided;
import org.eeoutbox.relay.engine.SendResult.Refused;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;

/** Sends the events of one worker and takes the answers. Used by its thread alone; answers reach it through the mailbox. */
final class Sender {

    /** How often an event has to fail beside others that are confirmed until it is its own fault. */
    private static final int PROOFS = 2;

    /** One aggregate's pipeline may take this fraction of the worker's bytes, in case it is never acked. */
    private static final int PIPELINE_SHARE = 8;

    /** The same for an aggregate that has its claim to itself, and whose last claim was acked. */
    private static final int LONE_PIPELINE_SHARE = 2;

    private static final Set<Trouble> NOT_THE_EVENTS = Set.of(Trouble.CHANNEL, Trouble.DESTINATION);

    private record KeptEvent(Claimed event, Destinations.Kept why) {}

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
    private long brokerLatency;

    Sender(Channel channel, RelayContext relay, SendLedger ledger, Mailbox mailbox) {
        this.channel = channel;
        this.relay = relay;
        this.clock = relay.clock();
        this.ledger = ledger;
        this.mailbox = mailbox;
        this.destination = channel.destination();
        this.pipelines = destination.pipelines();
        this.timeoutNanos = relay.config().sendTimeout().toNanos();
    }

    long acks() {
        return acks;
    }

    /** The nanoseconds that the broker's last ack took. Zero before the first one, and for local consumers. */
    long brokerLatency() {
        return brokerLatency;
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
        Map<Chain, KeptEvent> kept = new LinkedHashMap<>();
        Set<Chain> held = new HashSet<>();
        List<Send> heads = batch.load(
                events,
                event -> isHeldBack(event, held) || isSkipped(event, busy, kept),
                limit,
                relay.failures(),
                event -> new Send(event, batch, mailbox, clock));
        batch.shard.hasHeldRetries = !held.isEmpty();
        batch.destination =
                destination.open(() -> heads.stream().map(Send::chain).toList());
        relay.listeners().tell(each -> each.claimed(batch.shard.id, events.size()));
        if (!kept.isEmpty()) {
            // An event cannot be postponed while it has predecessors in the claim.
            Map<Chain, Claimed> firsts =
                    events.stream().collect(Collectors.toMap(Chain::of, event -> event, (first, later) -> first));
            kept.entrySet().removeIf(each -> !each.getValue().event().equals(firsts.get(each.getKey())));
        }
        batch.shard
                .unknown
                .delay(kept.values().stream().map(KeptEvent::event).toList(), claim.more(), clock.getAsLong())
                .ifPresent(delay -> kept.values().forEach(each -> postpone(batch, each, delay)));
        return heads;
    }

    private boolean isHeldBack(Claimed event, Set<Chain> held) {
        if (destination.holdsBack(event)) {
            held.add(Chain.of(event));
        }
        return !held.isEmpty() && held.contains(Chain.of(event));
    }

    private boolean isSkipped(Claimed event, Set<Chain> busy, Map<Chain, KeptEvent> kept) {
        if (!busy.isEmpty() || !kept.isEmpty()) {
            Chain chain = Chain.of(event);
            if (busy.contains(chain) || kept.containsKey(chain)) {
                return true;
            }
        }
        Optional<Destinations.Kept> why = event.fault().isPresent()
                ? Optional.empty()
                : relay.destinations().whyKept().apply(event);
        why.ifPresent(reason -> kept.put(Chain.of(event), new KeptEvent(event, reason)));
        return why.isPresent();
    }

    private void postpone(Batch batch, KeptEvent kept, Duration delay) {
        kept.why().report().run();
        batch.postponeSkipped(
                new Send(kept.event(), batch, mailbox, clock),
                new Failed(kept.event(), false, kept.why().kind(), kept.why().reason(), Optional.of(delay), true));
    }

    /** Sends many events of each chain at once if the channel pipelines. Otherwise each follows its predecessor's ack. */
    void start(Batch batch, List<Send> heads) {
        batch.pipelined = pipelines
                && !batch.shard.stepwise
                && !channel.inTrouble()
                && ledger.overdueBytes() < ledger.memory().limit() / 2;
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
        boolean lone = relay.config().loneShardGrows() && batch.oneChain && batch.shard.flowing;
        long maxBytes = ledger.memory().limit() / (lone ? LONE_PIPELINE_SHARE : PIPELINE_SHARE);
        for (Send head : heads) {
            if (head.claimed.isReplay()) {
                send(head);
            } else {
                Pipeline.unroll(head, maxBytes, sends);
            }
        }
        long now = clock.getAsLong();
        if (sends.isEmpty() || !maySend(batch, now)) {
            return;
        }
        sends.forEach(send -> markSent(send, now));
        try {
            destination.sendAll(sends.stream().map(send -> send.event).toList(), sends);
        } catch (VirtualMachineError e) {
            throw e;
        } catch (Throwable e) {
            // It names no event. Sent one by one, the event that causes it fails alone.
            relay.listeners().tell(each -> each.workerFailed(channel.name(), e));
            sends.forEach(send -> send.accept(SendResult.ABORTED));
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
                Send next = batch.ready.remove(destination);
                if (!destination.holdsBack(next.claimed)) {
                    send(next);
                }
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
        relay.listeners().tell(each -> each.sent(send.event));
    }

    private void send(Send send) {
        long now = clock.getAsLong();
        if (!maySend(send.batch, now)) {
            return;
        }
        markSent(send, now);
        try {
            send.batch.destination.send(send.claimed, send);
        } catch (VirtualMachineError e) {
            throw e;
        } catch (Throwable e) {
            // Whatever a connector throws is a failed send: it must not end the worker.
            send.accept(SendResult.of(e));
        }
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
                    new Refused(new TimeoutException(
                            "No ack within " + relay.config().sendTimeout() + " from channel '" + channel.name()
                                    + "' to event " + overdue.event.id())),
                    /* timedOut= */ true);
        }
    }

    private void answered(Send send) {
        if (send.state() != SendState.SENT) {
            // It has timed out or was aborted, and a later claim may have sent the event again.
            if (send.result() instanceof Acked) {
                relay.listeners().tell(each -> each.ackedTooLate(send.event));
            } else if (send.result() instanceof Refused nack
                    && NOT_THE_EVENTS.contains(relay.failures().sort(send.event, nack.cause()))) {
                channel.suspects().excuse(send.event.id());
            }
        } else if (send.pipeline == null || !send.pipeline.defers(send)) {
            Send next = send;
            while (next != null && next.result() instanceof Acked) {
                confirmed(next);
                next = next.pipeline == null ? null : next.pipeline.advance();
            }
            if (next != null) {
                failed(next, next.result(), /* timedOut= */ false);
            }
        }
    }

    private void abort(Send send) {
        ledger.reservations()
                .release(send)
                .ifPresentOrElse(due -> send.batch.fail(send, due), () -> send.batch.move(send, SendState.ABORTED));
        relay.listeners().tell(each -> each.aborted(send.event));
    }

    private void confirmed(Send send) {
        send.batch.move(send, SendState.ACKED);
        acks++;
        brokerLatency = destination.tracksSends() ? 0 : send.nanosToAnswer();
        channel.confirmed(send.event.id());
        boolean onlyReserved =
                send.claimed.attempts() == 0 && send.claimed.errorKind().equals(Optional.of(Failed.RUNNING));
        if (send.claimed.isRetry() && !onlyReserved) {
            relay.listeners().tell(each -> each.recovered(send.event));
        }
        if (send.claimed.isReplay()) {
            relay.listeners().tell(each -> each.replayed(send.event, send.nanosToAnswer()));
        } else {
            relay.listeners().tell(each -> each.acked(send.event, send.nanosToAnswer()));
        }
        if (send.successor != null && hasTimeForAnotherAck()) {
            offer(send.successor);
        }
    }

    /** Another node would repeat a send that outlasts its claim, so such an event waits for the next claim. */
    private boolean hasTimeForAnotherAck() {
        return untilWindowEnds(clock.getAsLong()) > 2 * brokerLatency;
    }

    private void failed(Send send, SendResult result, boolean timedOut) {
        send.batch.shard.stepwise = true;
        if (send.pipeline != null) {
            send.pipeline.stop().forEach(this::abort);
        }
        Failures failures = relay.failures();
        switch (result) {
            case Refused(Throwable cause) -> {
                relay.listeners().tell(each -> each.failed(send.event, cause));
                Trouble trouble = failures.sort(send.event, cause);
                blame(send, trouble, cause, timedOut, last -> failures.attempt(send.claimed, cause, last));
            }
            case Decided decided -> {
                send.decision = decided;
                store(send, extended(decided, send.batch));
            }
            case SendResult.Aborted _, Acked _ -> abort(send);
        }
    }

    private void store(Send send, Decided decided) {
        Failures failures = relay.failures();
        if (decided.postpones()) {
            // Nothing is wrong with the event or with the channel, so there is nothing to classify.
            relay.listeners().tell(each -> each.aborted(send.event));
            send.batch.fail(send, failures.decided(send.claimed, decided, false));
        } else {
            relay.listeners().tell(each -> each.consumerFailed(send.event, decided.cause()));
            Trouble trouble = failures.sort(send.event, decided);
            blame(send, trouble, decided.cause(), false, last -> failures.decided(send.claimed, decided, last));
        }
    }

    /** The function describes a failed attempt, given whether it has to be the last. */
    private void blame(
            Send send, Trouble trouble, Throwable cause, boolean timedOut, Function<Boolean, Failed> attempt) {
        switch (trouble) {
            case EVENT, PERMANENT -> send.batch.fail(send, attempt.apply(trouble == Trouble.PERMANENT));
            case DESTINATION ->
                send.batch.fail(
                        send,
                        relay.failures()
                                .later(send.claimed, cause, channel.suspects().postponed(send.event.id())));
            default -> uncertain(send, cause, trouble == Trouble.CHANNEL, timedOut);
        }
    }

    /**
     * PostgreSQL and H2 count a delay from the start of the claim's transaction. A consumer's delay must not end early, so it is
     * extended by the claim's age.
     */
    private Decided extended(Decided decided, Batch batch) {
        return batch.phase() == Batch.Phase.CLAIMED
                ? decided.delayedBy(Duration.ofNanos(clock.getAsLong() - batch.openedAt))
                : decided;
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
