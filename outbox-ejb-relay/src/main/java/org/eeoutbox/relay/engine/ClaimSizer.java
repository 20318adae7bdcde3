package org.eeoutbox.relay.engine;

import java.util.List;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether one worker may claim, and how much: by its memory, the destination's capacity, the throttles, and
 * whether the channel is being probed. Confined to that worker.
 */
@NullMarked
final class ClaimSizer {

    private static final long NOT_STALLED = -1;
    private static final int PROBE_ROWS = 20;
    private static final int ROWS_BESIDE_HELD = 200;

    /** Not one, since half of a claim is for retries. */
    private static final int MIN_ROWS = 2;

    /** More aggregates in flight make larger requests to the broker; other workers and nodes want shards too. */
    private static final int MAX_SHARDS = 4;

    /** The rows of each shard in a joint claim. A shard with more is worth its own round trips. */
    private static final int JOINT_ROWS = 64;

    /** A lone shard leaves this fraction of the memory, so that the worker can serve the others if its events are never acked. */
    private static final int RESERVE = 8;

    private final Channel channel;
    private final RelayContext relay;
    private final RelayConfig config;
    private final SendLedger ledger;
    private final Sender sender;
    private final AdaptiveThrottle adaptive;
    private final BacklogPacer pacer;

    /** The most events in memory. A pipelining connector takes a full batch of each shard, for fewer round trips. */
    private final int maxEvents;

    /** The ack count when a transaction ended with sends outstanding and none acked. */
    private long acksWhenStalled = NOT_STALLED;

    ClaimSizer(Channel channel, RelayContext relay, SendLedger ledger, Sender sender, Backpressure backpressure) {
        this.channel = channel;
        this.relay = relay;
        this.config = relay.config();
        this.ledger = ledger;
        this.sender = sender;
        this.adaptive = backpressure.throttle();
        this.pacer = backpressure.pacer();
        this.maxEvents = config.batchSize() * (channel.destination().pipelines() ? MAX_SHARDS : 1);
    }

    boolean mayClaim() {
        return !relay.stop().requested()
                && room() > 0
                && ledger.bytes() < ledger.memory().limit()
                && sender.hasCapacity();
    }

    /** Whether a transaction may take another shard. A channel that may be unavailable is probed with one. */
    boolean mayClaimAlso(ClaimTransaction transaction) {
        return mayClaim()
                && transaction.batches().size() < MAX_SHARDS
                && transaction.events() < pacer.maxRows()
                && transaction.batches().stream().noneMatch(Batch::hasAbandoned)
                && !isProbing();
    }

    /**
     * How many quiet shards may be claimed jointly; 0 if none. Local consumers and a rate limit take few events at once, so the
     * locks of further shards would only keep other nodes from them.
     */
    int jointShards() {
        boolean unlimited = channel.destination().capacity() == Destination.UNLIMITED
                && !channel.shared().rate().applies();
        return unlimited && !isProbing() ? room() / jointRows() : 0;
    }

    private int jointRows() {
        return Math.min(JOINT_ROWS, config.batchSize());
    }

    /** Reserves the memory of a joint claim. */
    Limits jointLimits() {
        return new Limits(jointRows(), reserve(1), config.maxHold());
    }

    private long reserve(int claims) {
        return ledger.memory().reserve(ledger.bytes(), claims);
    }

    /** Reserves a claim's memory. Shards that are claimed together share what the ledger leaves. A probe takes a few events only. */
    Limits limits(Shard shard, ClaimTransaction transaction) {
        int pacedRows = Math.max(MIN_ROWS, pacer.maxRows() - transaction.events());
        int throttledRows = Math.max(Shard.BURST - shard.streak, Math.min(adaptive.claimSize(now()), pacedRows));
        int allowed = Math.min(Math.max(MIN_ROWS, channel.maxRows()), throttledRows);
        int rows = Math.min(Math.min(room(), fullClaim(shard, transaction)), allowed);
        if (isProbing()) {
            return new Limits(Math.min(rows, PROBE_ROWS), reserve(1), config.maxHold());
        }
        int shards = Math.min(
                MAX_SHARDS - transaction.batches().size(), 1 + channel.queue().ready());
        int share = Math.max(MIN_ROWS, room() / shards);
        return new Limits(Math.min(rows, share), reserve(shards), config.maxHold());
    }

    /** The batch size; but less for a shard that is ahead of the others, and more for the only one with work. */
    private int fullClaim(Shard shard, ClaimTransaction transaction) {
        if (channel.frontier().isAhead(shard.id, config.batchSize(), now())) {
            return Math.min(config.batchSize(), Math.max(MIN_ROWS, config.batchSize() / 2));
        }
        boolean lone = config.loneShardGrows()
                && shard.flowing
                && transaction.batches().isEmpty()
                && channel.queue().ready() == 0;
        return lone ? Math.max(config.batchSize(), room() - maxEvents / RESERVE) : config.batchSize();
    }

    /** Rows of busy chains must not hide the rest, so more are read than sent. */
    Limits pastBusyChains(Limits limits) {
        return new Limits(Math.max(limits.rows(), room() / MAX_SHARDS), limits.bytes(), limits.maxHold());
    }

    /** Each claim reads the held retries again. A few must not fill a small claim, and many must not make a large one costly. */
    static Limits pastHeldRetries(Limits limits) {
        return new Limits(ROWS_BESIDE_HELD, limits.bytes(), limits.maxHold());
    }

    /** Charges a claim to the throttles. */
    void claimed(Shard shard, int sendable, boolean more) {
        channel.spend(sendable, now());
        shard.streak = more ? Math.min(Shard.BURST, shard.streak + sendable) : 0;
        shard.throttled = shard.streak == Shard.BURST && sendable > 0;
        if (shard.throttled) {
            shard.throttledUntil = adaptive.spend(sendable, now());
        }
    }

    /** The shard could not be claimed. */
    void missed(Shard shard) {
        shard.flowing = false;
        channel.frontier().remove(shard.id);
        pacer.setDraining(shard.id, false);
    }

    /** Charges a transaction to the pacer, which may read from the store. */
    void committed(ClaimTransaction transaction) {
        List<Batch> batches = transaction.batches();
        if (batches.isEmpty()) {
            return;
        }
        List<Shard> backlogs = batches.stream()
                .filter(ClaimSizer::drains)
                .map(batch -> batch.shard)
                .toList();
        int sent = batches.stream()
                .mapToInt(batch -> batch.count(SendState.PUBLISHED) + batch.count(SendState.SENT))
                .sum();
        pacer.observe(relay.store());
        long next = pacer.charge(sent, !backlogs.isEmpty(), batches.get(0).openedAt);
        for (Shard shard : backlogs) {
            shard.throttledUntil = next - shard.throttledUntil > 0 ? next : shard.throttledUntil;
        }
    }

    private static boolean drains(Batch batch) {
        return batch.shard.throttled && batch.hasAcks();
    }

    /** Call it after a commit or a rollback. */
    void ended(ClaimTransaction transaction) {
        for (Batch batch : transaction.batches()) {
            Shard shard = batch.shard;
            shard.flowing = batch.isFlowing();
            shard.emptied = batch.hasEmptiedShard() && batch.sendable() < JOINT_ROWS;
            if (shard.flowing) {
                channel.frontier().advance(shard.id, batch.firstPosition, batch.lastPosition, batch.sendable(), now());
            } else {
                channel.frontier().remove(shard.id);
            }
            pacer.setDraining(shard.id, drains(batch));
        }
        // Sends without an ack may mean an outage, unless the destination knows that they are still running.
        if (transaction.isBusy() && !channel.destination().tracksSends()) {
            acksWhenStalled = transaction.batches().stream().anyMatch(Batch::hasAcks) ? NOT_STALLED : sender.acks();
        }
    }

    private boolean isProbing() {
        if (acksWhenStalled != sender.acks() || ledger.oldestSent() == null) {
            acksWhenStalled = NOT_STALLED;
        }
        return acksWhenStalled != NOT_STALLED || channel.inTrouble();
    }

    /**
     * A diverted consumer's calls may never return, so their events do not count, or they could fill a small batch size. Each worker
     * allows for all of them, since the destination does not know whose they are.
     */
    private int room() {
        return maxEvents - Math.max(0, ledger.events() - channel.destination().callsOnDedicatedThreads());
    }

    private long now() {
        return relay.clock().getAsLong();
    }
}
