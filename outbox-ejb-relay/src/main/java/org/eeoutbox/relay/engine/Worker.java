package org.eeoutbox.relay.engine;

import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;

/**
 * The loop of one thread that serves one channel: it takes shards from the queue, runs a {@link ClaimCycle} on them, and
 * settles late results in between. Only a {@link VirtualMachineError} ends it, and then it can be run again.
 */
@NullMarked
final class Worker implements Runnable {

    private static final long LOCK_RETRY_MIN_NANOS = 40_000_000;
    private static final long LOCK_RETRY_MAX_NANOS = 1_000_000_000;

    /** So long the store may keep its connection, which the application may be waiting for. */
    private static final long SLICE_NANOS = 100_000_000;

    /** The same while there is no work. */
    private static final long IDLE_SLICE_NANOS = 20_000_000;

    private final Channel channel;
    private final RelayContext relay;
    private final SendLedger ledger;
    private final ClaimCycle cycle;
    private final Mailbox mailbox = new Mailbox();
    private final Executor parts;
    private boolean working;
    private long pause;
    private long backOffUntil;

    Worker(Channel channel, RelayContext shared, RelayRuntime runtime) {
        this.channel = channel;
        this.relay = shared.forOneThread();
        this.ledger = new SendLedger(
                channel, relay, new Backoff(LOCK_RETRY_MIN_NANOS, LOCK_RETRY_MAX_NANOS, runtime.random()));
        this.cycle = new ClaimCycle(channel, relay, ledger, mailbox, runtime.backpressure());
        this.parts = runtime.threads().parts();
        this.backOffUntil = now();
        channel.queue().add(mailbox);
        channel.destination().onCapacity(mailbox::ring);
    }

    String channel() {
        return channel.name();
    }

    void ring() {
        mailbox.ring();
    }

    @Override
    public void run() {
        mailbox.ownedBy(Thread.currentThread());
        try {
            working = true;
            while (working) {
                parts.execute(this::slice);
                if (working) {
                    mailbox.await(pause);
                }
            }
            quit();
        } finally {
            relay.store().rest();
        }
    }

    /** Iterates until there is nothing to do for a while, or it is time to release the connection. */
    private void slice() {
        pause = 0;
        long end = now() + SLICE_NANOS;
        try {
            while (working && pause == 0 && end - now() > 0) {
                working = survive();
            }
        } finally {
            relay.store().rest();
        }
    }

    private boolean survive() {
        try {
            return iterate();
        } catch (VirtualMachineError e) {
            relay.listeners().workerFailed(channel.name(), e);
            throw e;
        } catch (Throwable e) {
            // A fault of ours or of a driver must not stop the delivery for good.
            relay.listeners().workerFailed(channel.name(), e);
            backOff();
            pause = relay.backoff().after(1);
            return relay.stop().remaining(now()) > 0;
        }
    }

    /** Returns whether to go on. */
    private boolean iterate() {
        mailbox.silence();
        cycle.sender().receive();
        ledger.advance();
        if (relay.stop().requested() && (ledger.events() == 0 || relay.stop().remaining(now()) <= 0)) {
            return false;
        }
        Shard shard =
                cycle.mayClaim() && backOffUntil - now() <= 0 ? channel.queue().take(now(), mailbox) : null;
        if (shard == null) {
            idle();
            return true;
        }
        try {
            cycle.run(shard);
        } catch (RuntimeException e) {
            relay.health().refused(e);
            backOff();
        }
        return true;
    }

    private void idle() {
        mailbox.await(Math.min(IDLE_SLICE_NANOS, idleNanos()));
        if (!mailbox.hasRung()) {
            pause = idleNanos();
        }
    }

    private long idleNanos() {
        long now = now();
        long wait = Math.min(cycle.sender().untilTimeout(now), ledger.untilDue(now));
        if (cycle.mayClaim()) {
            wait = Math.min(wait, Math.max(backOffUntil - now, channel.queue().untilNext(now)));
        }
        return Math.min(wait, relay.stop().remaining(now));
    }

    private void backOff() {
        backOffUntil = now() + relay.backoff().after(cycle.countFailure());
    }

    private void quit() {
        ledger.flush();
        if (ledger.events() > 0) {
            relay.listeners().stoppedUnanswered(channel.name(), ledger.events());
        }
    }

    private long now() {
        return relay.clock().getAsLong();
    }
}
