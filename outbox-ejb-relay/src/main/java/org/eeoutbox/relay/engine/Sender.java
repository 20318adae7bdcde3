package org.eeoutbox.relay.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.broker.SendAbortedException;

/** Sends the events of one worker and takes the answers. Used by its thread alone; answers reach it through the mailbox. */
final class Sender {

    /** How often an event has to fail beside others that are confirmed until it is its own fault. */
    private static final int PROOFS = 2;

    private static final Set<Trouble> NOT_THE_EVENTS = Set.of(Trouble.CHANNEL, Trouble.DESTINATION);

    private final Channel channel;
    private final RelayContext relay;
    private final LongSupplier clock;
    private final Mailbox mailbox;
    private final SendLedger ledger;
    private final long timeoutNanos;
    private final boolean local;
    private final boolean pipelines;
    private long deadline;
    private long acks;

    Sender(Channel channel, RelayContext relay, SendLedger ledger, Mailbox mailbox) {
        this.channel = channel;
        this.relay = relay;
        this.clock = relay.clock();
        this.ledger = ledger;
        this.mailbox = mailbox;
        this.local = relay.publisher().isLocal(channel.name());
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
        Send oldest = ledger.oldestSent();
        return oldest == null ? Long.MAX_VALUE : timeoutNanos - (now - oldest.sentAt);
    }

    /** Sends whole chains if the channel pipelines. Otherwise each event follows its predecessor's ack. */
    void start(Batch batch, List<Claimed> events, Set<Chain> busy, int limit) {
        List<Send> heads =
                batch.load(events, busy, limit, relay.failures(), event -> new Send(event, batch, mailbox, clock));
        relay.listeners().claimed(batch.shard.id, events.size());
        channel.throttle().spend(batch.sendable(), clock.getAsLong());
        if (pipelines && !batch.shard.stepwise && !channel.inTrouble()) {
            sendAll(batch, heads);
        } else if (!heads.isEmpty()) {
            batch.shard.stepwise = false;
            heads.forEach(this::offer);
            sendNext(batch);
        }
    }

    private void sendAll(Batch batch, List<Send> heads) {
        List<Send> sends = new ArrayList<>(batch.sendable());
        for (Send head : heads) {
            if (head.claimed.isReplay()) {
                send(head);
            } else {
                Pipeline.unroll(head, sends);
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
        if (local) {
            send.batch.ready.add(send);
        } else {
            send(send);
        }
    }

    /** The second half of the hold is left for the last local consumer, so that it finishes under the lock. */
    private void sendNext(Batch batch) {
        if (!batch.ready.isEmpty()
                && batch.count(SendState.SENT) == 0
                && untilWindowEnds(clock.getAsLong()) > relay.config().maxHold().toNanos() / 2) {
            send(batch.ready.remove());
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
            CompletionStage<Void> answer = send.claimed.isReplay()
                    ? relay.publisher().replay(send.event)
                    : relay.publisher().publish(send.event);
            answer.whenComplete(send);
        } catch (VirtualMachineError e) {
            throw e;
        } catch (Throwable e) {
            // Whatever a connector throws is a failed send: it must not end the worker.
            send.accept(null, e);
        }
    }

    /** Takes the answers that have come, sends their successors, and gives up on those that are overdue. */
    void receive() {
        Send mail = mailbox.takeAll();
        while (mail != null) {
            Send next = mail.nextMail;
            mail.nextMail = null;
            answered(mail);
            sendNext(mail.batch);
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
        if (cause instanceof SendAbortedException) {
            abort(send);
            return;
        }
        relay.listeners().failed(send.event, cause);
        Failures failures = relay.failures();
        Trouble trouble = failures.sort(send.event, cause);
        switch (trouble) {
            case EVENT, PERMANENT ->
                send.batch.fail(send, failures.attempt(send.claimed, cause, trouble == Trouble.PERMANENT));
            case DESTINATION ->
                send.batch.fail(
                        send,
                        failures.later(send.claimed, cause, channel.suspects().postponed(send.event.id())));
            default -> uncertain(send, cause, trouble == Trouble.CHANNEL, timedOut);
        }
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
