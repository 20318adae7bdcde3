package org.eeoutbox.relay.engine;

import java.util.concurrent.Executor;
import org.eeoutbox.internal.trace.ParentSpan;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The loop of one thread that serves one channel: it takes shards from the queue, runs a {@link ClaimCycle} on them, and
 * settles late results in between. Only a {@link VirtualMachineError} ends it, and then it can be run again.
 *
 * <p>An on-demand worker also ends when it has been idle for a while. A ring that comes too late for its thread is not lost:
 * only a running thread silences the mailbox, so the worker {@linkplain #needsThread needs} another one.
 */
@NullMarked
final class Worker implements Runnable {

    /**
     * How a worker gets its threads, and which relay it serves.
     *
     * @param demand makes the worker on-demand, and runs when it is rung while it has no thread
     */
    record Role(@Nullable Runnable demand, boolean ofSibling) {

        /** Without a demand of its own, the worker gets its thread from the next heartbeat. */
        Role onDemand() {
            return demand == null ? new Role(() -> {}, ofSibling) : this;
        }
    }

    private static final long LOCK_RETRY_MIN_NANOS = 40_000_000;
    private static final long LOCK_RETRY_MAX_NANOS = 1_000_000_000;

    /** So long the store may keep its connection, which the application may be waiting for. */
    private static final long SLICE_NANOS = 100_000_000;

    /** The same while there is no work. */
    private static final long IDLE_SLICE_NANOS = 20_000_000;

    /** How long an on-demand worker keeps its thread without work. */
    private static final long KEEP_ALIVE_NANOS = 2_000_000_000;

    private final Channel channel;
    private final RelayContext relay;
    private final SendLedger ledger;
    private final ClaimCycle cycle;
    private final Mailbox mailbox;
    private final Executor parts;
    private final Role role;
    private final boolean onDemand;
    private volatile boolean dormant;
    private long busyAt;
    private boolean working;
    private long pause;
    private long backOffUntil;

    Worker(Channel channel, RelayContext shared, RelayRuntime runtime, Role role) {
        Runnable demand = role.demand();
        this.channel = channel;
        this.role = role;
        this.mailbox = demand == null ? new Mailbox() : new Mailbox(demand);
        this.onDemand = demand != null;
        this.dormant = onDemand;
        this.relay = shared.forOneThread();
        this.ledger = new SendLedger(
                channel, relay, new Backoff(LOCK_RETRY_MIN_NANOS, LOCK_RETRY_MAX_NANOS, runtime.random()));
        this.cycle = new ClaimCycle(channel, relay, ledger, mailbox, runtime.backpressure());
        this.parts = runtime.threads().parts();
        this.backOffUntil = now();
        channel.queue().add(mailbox);
    }

    String channel() {
        return channel.name();
    }

    void ring() {
        mailbox.ring();
    }

    /** Also true while it has one. */
    boolean needsThread() {
        return !dormant || mailbox.hasRung();
    }

    /** Call it after {@link #run}, since a ring may have reached only the thread that was ending. */
    void demandThreadIfRung() {
        Runnable demand = role.demand();
        if (demand != null && mailbox.hasRung()) {
            demand.run();
        }
    }

    @Override
    public void run() {
        dormant = false;
        busyAt = now();
        mailbox.ownedBy(Thread.currentThread());
        channel.shared().enter(mailbox, role.ofSibling());
        ledger.memory().enter();
        try {
            working = true;
            while (working) {
                parts.execute(() -> ParentSpan.unsampled().run(this::slice));
                if (working) {
                    mailbox.await(pause);
                }
            }
            quit();
            dormant = onDemand;
        } finally {
            channel.queue().leave(mailbox);
            ledger.memory().leave();
            channel.shared().leave(mailbox, role.ofSibling());
            mailbox.ownedBy(null);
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
            relay.listeners().tell(each -> each.workerFailed(channel.name(), e));
            throw e;
        } catch (Throwable e) {
            // A fault of ours or of a driver must not stop the delivery for good.
            relay.listeners().tell(each -> each.workerFailed(channel.name(), e));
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
        Shard shard = cycle.mayClaim() && backOffUntil - now() <= 0 ? channel.take(now(), mailbox) : null;
        if (shard == null) {
            return idle();
        }
        try {
            cycle.run(shard);
        } catch (RuntimeException e) {
            relay.health().refused(e);
            backOff();
        }
        busyAt = now();
        return true;
    }

    /** Returns whether to go on. */
    private boolean idle() {
        if (untilDormant(now()) <= 0) {
            return false;
        }
        mailbox.await(Math.min(IDLE_SLICE_NANOS, idleNanos()));
        if (!mailbox.hasRung()) {
            pause = idleNanos();
        }
        return true;
    }

    private long untilDormant(long now) {
        return onDemand && ledger.isEmpty() && channel.queue().isEmpty()
                ? Math.max(0, busyAt + KEEP_ALIVE_NANOS - now)
                : Long.MAX_VALUE;
    }

    private long idleNanos() {
        long now = now();
        long wait = Math.min(cycle.sender().untilTimeout(now), ledger.untilDue(now));
        if (cycle.mayClaim()) {
            wait = Math.min(wait, Math.max(backOffUntil - now, channel.untilNext(now)));
        }
        return Math.min(Math.min(wait, untilDormant(now)), relay.stop().remaining(now));
    }

    private void backOff() {
        backOffUntil = now() + relay.backoff().after(cycle.countFailure());
    }

    private void quit() {
        ledger.flush();
        if (ledger.events() > 0) {
            relay.listeners().tell(each -> each.stoppedUnanswered(channel.name(), ledger.events()));
        }
    }

    private long now() {
        return relay.clock().getAsLong();
    }
}
