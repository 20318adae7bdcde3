package org.eeoutbox.relay.engine;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Limits;

/**
 * One thread that serves one channel: it takes some shards, claims them, sends their events, settles them, and takes the
 * next. Nothing but a {@link VirtualMachineError} ends it, and then it can be run again.
 */
final class Worker implements Runnable {

    private static final long LOOK_AGAIN_MIN_NANOS = 20_000_000;
    private static final long LOOK_AGAIN_MAX_NANOS = 1_000_000_000;
    private static final long NOT_STALLED = -1;
    private static final int PROBE_ROWS = 20;

    /** Not one, since half of a claim is for events that are tried again. */
    private static final int LEAST_ROWS = 2;

    /** More aggregates under way at once make larger requests to the broker; other workers and nodes want some too. */
    private static final int MOST_SHARDS = 4;

    private static final long ACK_GAP_NANOS = 1_000_000_000;
    private static final long POOL_CHECK_NANOS = 100_000_000;

    /** So long the store may keep its connection: others of the application may want it. */
    private static final long SHIFT_NANOS = 100_000_000;

    /** The same while there is no work. */
    private static final long IDLE_SHIFT_NANOS = 20_000_000;

    private final Channel channel;
    private final RelayContext relay;
    private final RelayConfig config;
    private final Sender sender;
    private final SendLedger ledger;
    private final Mailbox mailbox = new Mailbox();
    private final Executor parts;
    private final Backpressure backpressure;

    /** The most events in memory. A pipelining connector takes a full batch of each shard, for fewer round trips. */
    private final int capacity;

    private boolean working;
    private long pause;
    private int troubles;
    private long restUntil;

    /** The ack count when a transaction ended with sends outstanding and none acked. */
    private long acksWhenStalled = NOT_STALLED;

    /** The ack count when a claim was ended to free its connection. Until it changes, claims do not wait for acks. */
    private long acksWhenPoolExhausted = NOT_STALLED;

    Worker(Channel channel, RelayContext shared, RelayRuntime runtime) {
        this.channel = channel;
        this.relay = shared.forOneThread();
        this.config = relay.config();
        this.ledger = new SendLedger(
                channel, relay, new Backoff(2 * LOOK_AGAIN_MIN_NANOS, LOOK_AGAIN_MAX_NANOS, runtime.random()));
        this.sender = new Sender(channel, relay, ledger, mailbox);
        this.parts = runtime.threads().parts();
        this.backpressure = runtime.backpressure();
        this.capacity = config.batchSize() * (relay.publisher().pipelines(channel.name()) ? MOST_SHARDS : 1);
        this.restUntil = now();
        channel.queue().add(mailbox);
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
                parts.execute(this::shift);
                if (working) {
                    mailbox.await(pause);
                }
            }
            quit();
        } finally {
            relay.store().rest();
        }
    }

    /** Turns until there is nothing to do for a while, or others may have waited for the connection long enough. */
    private void shift() {
        pause = 0;
        long end = now() + SHIFT_NANOS;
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
            return turn();
        } catch (VirtualMachineError e) {
            relay.listeners().workerFailed(channel.name(), e);
            throw e;
        } catch (Throwable e) {
            // A fault of ours or of a driver must not stop the delivery for good.
            relay.listeners().workerFailed(channel.name(), e);
            rest();
            pause = relay.backoff().after(1);
            return relay.stop().remaining(now()) > 0;
        }
    }

    /** One round; {@code false} to end. */
    private boolean turn() {
        mailbox.silence();
        sender.receive();
        ledger.advance();
        if (relay.stop().requested() && (ledger.events() == 0 || relay.stop().remaining(now()) <= 0)) {
            return false;
        }
        Shard shard = mayClaim() && restUntil - now() <= 0 ? channel.queue().take(now(), mailbox) : null;
        if (shard == null) {
            idle();
        } else {
            work(shard);
        }
        return true;
    }

    private boolean mayClaim() {
        return !relay.stop().requested() && ledger.events() < capacity && ledger.bytes() < config.batchBytes();
    }

    private void idle() {
        mailbox.await(Math.min(IDLE_SHIFT_NANOS, idleNanos()));
        if (!mailbox.hasRung()) {
            pause = idleNanos();
        }
    }

    private long idleNanos() {
        long now = now();
        long wait = Math.min(sender.untilTimeout(now), ledger.untilDue(now));
        if (mayClaim()) {
            wait = Math.min(wait, Math.max(restUntil - now, channel.queue().untilNext(now)));
        }
        return Math.min(wait, relay.stop().remaining(now));
    }

    /** Claim, send, await, settle. Whatever is still in flight afterwards, or was rolled back, stays in the ledger. */
    private void work(Shard first) {
        ClaimTransaction transaction = new ClaimTransaction(relay);
        sender.openWindow();
        try (transaction) {
            // The broker works on one shard's events while the next shard is claimed.
            for (Shard shard = first; shard != null; shard = nextShard(transaction)) {
                claimAndSend(shard, transaction);
                sender.receive();
            }
            awaitAcks(transaction);
            settle(transaction);
        } catch (RuntimeException e) {
            relay.health().refused(e);
            rest();
        } finally {
            if (transaction.awaitsAcks()) {
                acksWhenStalled = transaction.batches().stream().anyMatch(Batch::hasAcks) ? NOT_STALLED : sender.acks();
            }
        }
    }

    private void claimAndSend(Shard shard, ClaimTransaction transaction) {
        Batch batch = ledger.open(shard);
        // Also if the claim fails: a shard that fails again and again must not take the others with it each time.
        shard.refusals++;
        Set<Chain> busy = ledger.busyChains(shard);
        Limits limits = limits(shard, transaction);
        // Rows of busy chains must not hide the rest, so more are read than sent.
        int rows = busy.isEmpty() ? limits.rows() : Math.max(limits.rows(), room() / MOST_SHARDS);
        Optional<Claim> claim = transaction.claim(batch, new Limits(rows, limits.bytes(), limits.maxHold()));
        if (claim.isPresent() && transaction.batches().size() == 1) {
            sender.openWindow(); // Waiting for a connection and the first rows does not count.
        }
        troubles = 0;
        relay.health().answered();
        if (claim.isPresent()) {
            shard.refusals = 0;
            sender.start(batch, claim.get().events(), busy, limits.rows());
            throttle(shard, batch.sendable(), claim.get().more());
        } else {
            relay.listeners().heldElsewhere(shard.id);
            ledger.close(batch);
        }
    }

    private void throttle(Shard shard, int sent, boolean more) {
        shard.streak = more ? Math.min(Shard.BURST, shard.streak + sent) : 0;
        shard.throttled = shard.streak == Shard.BURST && sent > 0;
        if (shard.throttled) {
            shard.throttledUntil = backpressure.throttle().spend(sent, now());
        }
    }

    /** Waits until the send window ends, or until acks stop coming while other work waits for this transaction. */
    private void awaitAcks(ClaimTransaction transaction) {
        long acks = sender.acks();
        long lastAckAt = now();
        while (true) {
            mailbox.silence();
            sender.receive();
            transaction.settle(batch -> batch.count(SendState.SENT) == 0);
            long now = now();
            if (sender.acks() != acks) {
                acks = sender.acks();
                lastAckAt = now;
            }
            long left = Math.min(sender.untilWindowEnds(now), relay.stop().remaining(now));
            // The lock keeps other nodes from calling a slow consumer too, so only an exhausted pool ends it early.
            if (!relay.publisher().isLocal(channel.name())
                    && (channel.queue().untilNext(now) == 0 || transaction.hasSettled())) {
                left = Math.min(left, lastAckAt + ACK_GAP_NANOS - now);
            }
            if (!transaction.awaitsAcks() || left <= 0 || mustFreeConnection(now - lastAckAt >= POOL_CHECK_NANOS)) {
                return;
            }
            mailbox.await(Math.min(Math.min(left, POOL_CHECK_NANOS), sender.untilTimeout(now)));
        }
    }

    private boolean mustFreeConnection(boolean acksOverdue) {
        if (relay.publisher().isLocal(channel.name())) {
            return acksOverdue && relay.publisher().needsConnection(channel.name());
        }
        if (acksOverdue && backpressure.poolExhausted().getAsBoolean()) {
            acksWhenPoolExhausted = sender.acks();
        }
        return acksWhenPoolExhausted == sender.acks();
    }

    private void settle(ClaimTransaction transaction) {
        transaction.settle(batch -> true);
        for (Batch batch : transaction.batches()) {
            if (batch.count(SendState.SENT) > 0) {
                relay.listeners().holdEnded(batch.shard.id, batch.count(SendState.SENT));
            }
        }
    }

    /** The next shard with work, if there is room for its events. A channel that may be unavailable is probed with one. */
    private Shard nextShard(ClaimTransaction transaction) {
        boolean may = mayClaim()
                && transaction.batches().size() < MOST_SHARDS
                && sender.untilWindowEnds(now()) > 0
                && transaction.batches().stream().noneMatch(Batch::hasAbandoned);
        return may && !isProbing() ? channel.queue().take(now()) : null;
    }

    private boolean isProbing() {
        if (acksWhenStalled != sender.acks() || ledger.oldestSent() == null) {
            acksWhenStalled = NOT_STALLED;
        }
        return acksWhenStalled != NOT_STALLED || channel.inTrouble();
    }

    /** Shards that are claimed together share the memory that the ledger leaves. A probe takes a few events only. */
    private Limits limits(Shard shard, ClaimTransaction transaction) {
        int adaptive =
                Math.max(Shard.BURST - shard.streak, backpressure.throttle().claimSize(now()));
        int allowed = Math.min(channel.throttle().mostRows(), adaptive);
        int rows = Math.min(Math.min(room(), config.batchSize()), allowed);
        long bytes = config.batchBytes() - ledger.bytes();
        if (isProbing()) {
            return new Limits(Math.min(rows, PROBE_ROWS), bytes, config.maxHold());
        }
        int shards = Math.min(
                MOST_SHARDS - transaction.batches().size(), 1 + channel.queue().ready());
        int share = Math.max(LEAST_ROWS, room() / shards);
        return new Limits(Math.min(rows, share), Math.max(1, bytes / shards), config.maxHold());
    }

    private int room() {
        return capacity - ledger.events();
    }

    private void rest() {
        troubles++;
        restUntil = now() + relay.backoff().after(troubles);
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
