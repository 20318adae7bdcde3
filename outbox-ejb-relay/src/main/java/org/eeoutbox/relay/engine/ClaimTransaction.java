package org.eeoutbox.relay.engine;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.eeoutbox.internal.relay.JointClaims;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;

/** The claims that share one database transaction, which commits when the last is settled. Confined to one worker. */
@NullMarked
final class ClaimTransaction implements AutoCloseable {

    private static final int KEEP_ALIVES_PER_HOLD = 10;

    private final RelayContext relay;
    private final Reservations reservations;
    private final List<Batch> batches = new ArrayList<>();
    private final Set<Batch> joint = new HashSet<>();
    private final Map<Batch, Claim> open = new LinkedHashMap<>();
    private final Map<Batch, Integer> settledRows = new LinkedHashMap<>();

    private boolean settledAhead;
    private long keptAliveAt;

    ClaimTransaction(RelayContext relay, Reservations reservations) {
        this.reservations = reservations;
        this.relay = relay;
    }

    /** Claims a batch's shard within this transaction. Empty if another relay holds the shard's lock. */
    Optional<Claim> claim(Batch batch, Limits limits) {
        Optional<Claim> claim = open.isEmpty()
                ? relay.store().claim(batch.shard.id, limits)
                : open.values().iterator().next().claimAlso(batch.shard.id, limits);
        claim.ifPresent(present -> add(batch, present));
        return claim;
    }

    /** Begins this transaction by claiming several batches' shards at once. Leaves out those that another relay holds. */
    Map<ShardId, Claim> claimAll(JointClaims store, List<Batch> wanted, Limits limits) {
        Map<ShardId, Claim> claims =
                store.claimAll(wanted.stream().map(batch -> batch.shard.id).toList(), limits);
        for (Batch batch : wanted) {
            Claim claim = claims.get(batch.shard.id);
            if (claim != null) {
                add(batch, claim);
                joint.add(batch);
            }
        }
        return claims;
    }

    private void add(Batch batch, Claim claim) {
        open.put(batch, claim);
        batches.add(batch);
        keptAliveAt = batch.openedAt;
        batch.openedAt = batches.get(0).openedAt;
    }

    /** Settles the claims that await no ack, except for joint ones, which share a statement at the end. */
    void settleFinished() {
        settle(batch -> !batch.isBusy() && !joint.contains(batch));
    }

    void settleAll() {
        if (!joint.isEmpty() && relay.store() instanceof JointClaims store) {
            store.settleAhead(joint.stream()
                    .collect(
                            Collectors.toMap(open::get, batch -> batch.outcome().published())));
        }
        settle(batch -> true);
    }

    /** Sends become final with the commit only: after a rollback the ledger settles them again. */
    private void settle(Predicate<Batch> which) {
        for (Batch batch : batches) {
            if (open.containsKey(batch) && which.test(batch)) {
                reservations.claimEnds(batch);
                settledRows.put(batch, batch.settleIn(open.remove(batch), reservations.atEndOfClaim(batch)));
                if (open.isEmpty()) {
                    settledRows.forEach((each, found) -> each.settled(found, relay.listeners()));
                }
            }
        }
    }

    /** Writes the acks of claims that still await others. */
    void settleAhead() {
        open.forEach((batch, claim) -> settledAhead |= batch.settleAheadIn(claim));
    }

    /**
     * The database ends a transaction that idles for the maximum hold, to free a frozen node's shards. Waiting for acks must not
     * count towards that, or a short pause of the JVM at the end of the wait would end the session.
     */
    void keepAlive(long now) {
        if (now - keptAliveAt >= relay.config().maxHold().toNanos() / KEEP_ALIVES_PER_HOLD) {
            keptAliveAt = now;
            open.values().stream().findFirst().ifPresent(Claim::keepAlive);
        }
    }

    List<Batch> batches() {
        return batches;
    }

    /** The events that its claims have to send. */
    int events() {
        return batches.stream().mapToInt(Batch::sendable).sum();
    }

    /** Whether finished work waits for this transaction's commit. */
    boolean hasFinishedWork() {
        return settledAhead || !settledRows.isEmpty() || joint.stream().anyMatch(batch -> !batch.isBusy());
    }

    boolean isBusy() {
        return batches.stream().anyMatch(Batch::isBusy);
    }

    /** Rolls back unless every claim was settled. */
    @Override
    public void close() {
        batches.forEach(batch -> batch.endClaim(relay.clock().getAsLong()));
        open.keySet().forEach(reservations::claimEnds);
        RuntimeException failure = null;
        for (Claim claim : open.values()) {
            try {
                claim.close();
            } catch (RuntimeException e) {
                failure = failure == null ? e : failure;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }
}
