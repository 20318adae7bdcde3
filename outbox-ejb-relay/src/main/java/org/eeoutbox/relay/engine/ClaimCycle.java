package org.eeoutbox.relay.engine;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.eeoutbox.internal.relay.JointClaims;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Claims, sends, awaits and settles, one database transaction at a time. Confined to one worker. */
@NullMarked
final class ClaimCycle {

    private static final long ACK_GAP_NANOS = 1_000_000_000;
    private static final long FIRST_ACK_NANOS = 4_000_000_000L;
    private static final long BACKED_UP_GAP_NANOS = 100_000_000;
    private static final long POOL_CHECK_NANOS = 100_000_000;
    private static final long NOT_EXHAUSTED = -1;

    private final Channel channel;
    private final RelayContext relay;
    private final SendLedger ledger;
    private final Sender sender;
    private final ClaimSizer sizer;
    private final Mailbox mailbox;
    private final BooleanSupplier poolExhausted;

    /** The ack count when a claim was ended to free its connection. Until it changes, claims do not wait for acks. */
    private long acksWhenPoolExhausted = NOT_EXHAUSTED;

    private int failures;

    ClaimCycle(Channel channel, RelayContext relay, SendLedger ledger, Mailbox mailbox, Backpressure backpressure) {
        this.channel = channel;
        this.relay = relay;
        this.ledger = ledger;
        this.mailbox = mailbox;
        this.sender = new Sender(channel, relay, ledger, mailbox);
        this.sizer = new ClaimSizer(channel, relay, ledger, sender, backpressure);
        this.poolExhausted = backpressure.poolExhausted();
    }

    Sender sender() {
        return sender;
    }

    boolean mayClaim() {
        return sizer.mayClaim();
    }

    /** Counts a failure, and returns how many there have been since the store last granted or refused a claim. */
    int countFailure() {
        return ++failures;
    }

    /** Whatever is still in flight afterwards, or was rolled back, stays in the ledger. Throws if the store fails. */
    void run(Shard first) {
        ClaimTransaction transaction = new ClaimTransaction(relay, ledger.reservations());
        sender.openWindow();
        try (transaction) {
            if (first.isQuiet()
                    && relay.store() instanceof JointClaims store
                    && store.claimsJointly()
                    && sizer.jointShards() > 1) {
                claimQuietShards(first, store, transaction);
            } else {
                // The destination works on one shard's events while the next shard is claimed.
                for (Shard shard = first; shard != null; shard = nextShard(transaction)) {
                    claimAndSend(shard, transaction);
                    sender.receive();
                }
            }
            ledger.releaseUnusedMemory();
            awaitAcks(transaction);
            settle(transaction);
        } finally {
            sizer.ended(transaction);
        }
        sizer.committed(transaction);
    }

    private @Nullable Shard nextShard(ClaimTransaction transaction) {
        return sender.untilWindowEnds(now()) > 0 && sizer.mayClaimAlso(transaction)
                ? channel.takeAlso(now(), mailbox)
                : null;
    }

    /** Claims the quiet shards that are ready now. One that becomes ready later would cost these another two round trips. */
    private void claimQuietShards(Shard first, JointClaims store, ClaimTransaction transaction) {
        List<Shard> shards = new ArrayList<>(List.of(first));
        shards.addAll(channel.queue().takeQuiet(sizer.jointShards() - 1));
        if (shards.size() == 1) {
            claimAndSend(first, transaction);
            return;
        }
        List<Batch> batches = shards.stream().map(ledger::open).toList();
        Set<Chain> busy = new HashSet<>();
        for (Shard shard : shards) {
            shard.refusals++; // If the claim fails, each shard is next claimed by itself.
            busy.addAll(ledger.busyChains(shard));
        }
        Limits limits = sizer.jointLimits();
        Map<ShardId, Claim> claims = transaction.claimAll(store, batches, limits);
        sender.openWindow();
        failures = 0;
        relay.health().answered();
        for (Batch batch : batches) {
            Claim claim = claims.get(batch.shard.id);
            if (claim == null) {
                relay.listeners().tell(each -> each.heldElsewhere(batch.shard.id));
                ledger.close(batch);
            } else {
                sender.start(batch, load(batch, claim, busy, limits));
            }
        }
    }

    private List<Send> load(Batch batch, Claim claim, Set<Chain> busy, Limits limits) {
        batch.shard.refusals = 0;
        List<Send> heads = sender.load(batch, claim, busy, limits.rows());
        sizer.claimed(batch.shard, batch.sendable(), claim.more());
        return heads;
    }

    private void claimAndSend(Shard shard, ClaimTransaction transaction) {
        Batch batch = ledger.open(shard);
        if (channel.destination().isPaused()) {
            channel.endTurn();
            sizer.missed(shard);
            ledger.close(batch);
            return;
        }
        // Also if the claim fails: a shard that fails again and again must not take the others with it each time.
        shard.refusals++;
        Set<Chain> busy = ledger.busyChains(shard);
        Limits limits = sizer.limits(shard, transaction);
        Optional<Claim> claim = Optional.empty();
        List<Send> heads = List.of();
        try {
            Limits read = busy.isEmpty() ? limits : sizer.pastBusyChains(limits);
            claim = transaction.claim(batch, shard.hasHeldRetries ? ClaimSizer.pastHeldRetries(read) : read);
            if (claim.isPresent() && transaction.batches().size() == 1) {
                sender.openWindow(); // Waiting for a connection and the first rows does not count.
            }
            failures = 0;
            relay.health().answered();
            if (claim.isPresent()) {
                heads = load(batch, claim.get(), busy, limits);
            }
        } finally {
            channel.endTurn();
            if (claim.isEmpty()) {
                sizer.missed(shard);
            }
        }
        if (claim.isPresent()) {
            sender.start(batch, heads);
        } else {
            relay.listeners().tell(each -> each.heldElsewhere(shard.id));
            ledger.close(batch);
        }
    }

    /** Waits until the send window ends, or until acks stop coming and holding the locks no longer pays. */
    private void awaitAcks(ClaimTransaction transaction) {
        long acks = sender.acks();
        long lastAckAt = now();
        while (true) {
            mailbox.silence();
            sender.receive();
            transaction.batches().forEach(sender::sendReady);
            transaction.settleFinished();
            transaction.settleAhead();
            long now = now();
            if (sender.acks() != acks) {
                acks = sender.acks();
                lastAckAt = now;
            }
            long left = Math.min(sender.untilWindowEnds(now), relay.stop().remaining(now));
            if (channel.destination().tracksSends()
                    || channel.queue().untilNext(now) == 0
                    || transaction.hasFinishedWork()) {
                left = Math.min(left, lastAckAt + maxAckGap(transaction) - now);
            }
            if (!transaction.isBusy() || left <= 0 || mustFreeConnection(now - lastAckAt >= POOL_CHECK_NANOS)) {
                return;
            }
            transaction.keepAlive(now);
            mailbox.await(Math.min(Math.min(left, POOL_CHECK_NANOS), sender.untilTimeout(now)));
        }
    }

    /**
     * How long to wait for the next ack while other work waits for this claim. Another node sends again what a claim leaves unacked,
     * and a new producer or a busy broker needs seconds. A channel that seems unavailable gets no extra time for its first ack.
     */
    private long maxAckGap(ClaimTransaction transaction) {
        if (channel.destination().isBackedUp()) {
            return BACKED_UP_GAP_NANOS;
        }
        long gap = sender.brokerLatency() + ACK_GAP_NANOS;
        if (channel.destination().tracksSends()
                || seemsUnavailable()
                || transaction.batches().stream().anyMatch(Batch::hasAcks)) {
            return gap;
        }
        return Math.max(gap, FIRST_ACK_NANOS);
    }

    /** Also if only a part of the channel is silent, since the other aggregates would pay for that with each claim. */
    private boolean seemsUnavailable() {
        Send oldest = ledger.oldestSent();
        return channel.inTrouble() || (oldest != null && oldest.batch.phase() != Batch.Phase.CLAIMED);
    }

    private boolean mustFreeConnection(boolean acksOverdue) {
        if (acksOverdue && poolExhausted.getAsBoolean()) {
            acksWhenPoolExhausted = sender.acks();
            channel.destination().poolExhausted();
        }
        return acksWhenPoolExhausted == sender.acks();
    }

    private void settle(ClaimTransaction transaction) {
        transaction.settleAll();
        for (Batch batch : transaction.batches()) {
            if (batch.count(SendState.SENT) > 0 && !channel.destination().tracksSends()) {
                relay.listeners().tell(each -> each.holdEnded(batch.shard.id, batch.count(SendState.SENT)));
            }
        }
    }

    private long now() {
        return relay.clock().getAsLong();
    }
}
