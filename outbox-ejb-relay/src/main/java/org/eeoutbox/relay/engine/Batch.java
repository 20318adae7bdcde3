package org.eeoutbox.relay.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Outcome;

/**
 * The sends of one claim of one shard, counted by state. It outlives the claim while any of them is in flight. Confined to
 * one worker, except for {@link #chainsInFlight}.
 */
final class Batch {

    enum Phase {
        /** The claim's transaction is open. Sends begin in this phase only. */
        CLAIMED,
        /** The transaction has ended. The worker keeps the shard from this relay's other workers. */
        LINGERING,
        /** The shard is back in the queue. Further claims skip the chains in flight. */
        DETACHED
    }

    /** Acks that are merely slow arrive sooner. */
    private static final long LINGER_NANOS = 1_000_000_000;

    /** Fewer acked events are not worth a statement of their own. */
    static final int MIN_AHEAD = 128;

    final Shard shard;

    final ReadySends ready = new ReadySends();

    /** Whether several events of a chain are sent at once. */
    boolean pipelined;

    /** A moment before its claim's transaction began. */
    long openedAt;

    /** Takes the claim's sends; null before its events are loaded. */
    Destination.Sends destination;

    /** When the claim ended, or its {@link Reservations} were last renewed. */
    long reservedAt;

    /** Of the first and the last event that the claim has read. */
    long firstPosition;

    long lastPosition;

    /** Whether the claim has only one aggregate's events to send. */
    boolean oneChain;

    private final int[] counts = new int[SendState.values().length];
    private final Map<Send, Failed> failures = new LinkedHashMap<>();

    /** The acked events of a pipelined claim that the store has not been told of, in the order of their acks. */
    private final List<Claimed> newlyAcked = new ArrayList<>();

    /** In the order in which they left the queue. Once the claim has ended, it is replaced and never modified. */
    private volatile List<Send> sends = new ArrayList<>();

    private Phase phase = Phase.CLAIMED;
    private int oldestSent;
    private int readEvents;
    private long readBytes;
    private int skipped;
    private int sendable;
    private long bytesInFlight;
    private boolean moreRows = true;
    private Throwable lastFailure;
    private int settleFailures;
    private long settleAt;

    Batch(Shard shard) {
        this.shard = shard;
    }

    /**
     * Links up to {@code limit} events into chains, skipping the busy ones, and returns the first send of each. A row that
     * cannot be sent ends its chain. It fails only if it is the first, because its predecessors must be settled before it.
     */
    List<Send> load(
            List<Claimed> events, Predicate<Claimed> busy, int limit, Failures rules, Function<Claimed, Send> newSend) {
        List<Send> heads = new ArrayList<>();
        Map<Chain, Send> tails = new HashMap<>();
        Set<Chain> ended = new HashSet<>();
        readEvents = events.size();
        if (readEvents > 0) {
            firstPosition = events.get(0).event().position();
            lastPosition = events.get(readEvents - 1).event().position();
        }
        for (Claimed claimed : events) {
            Send send = newSend.apply(claimed);
            readBytes += send.bytes;
            Chain chain = Chain.of(claimed);
            if (busy.test(claimed)) {
                skipped++;
                continue;
            }
            counts[SendState.QUEUED.ordinal()]++;
            if (sendable == limit || ended.contains(chain)) {
                continue;
            }
            Send previous = chain.isOfOne() ? null : tails.put(chain, send);
            Optional<Failed> obstacle = rules.obstacle(claimed);
            if (obstacle.isPresent()) {
                ended.add(chain);
                if (previous == null) {
                    fail(send, obstacle.get());
                }
                continue;
            }
            sendable++;
            if (previous == null) {
                heads.add(send);
            } else {
                previous.successor = send;
            }
        }
        oneChain = heads.size() == 1;
        return heads;
    }

    /** Every change of a send's state goes through here. */
    void move(Send send, SendState next) {
        SendState previous = send.advance(next);
        counts[previous.ordinal()]--;
        counts[next.ordinal()]++;
        if (next == SendState.ACKED && pipelined && phase == Phase.CLAIMED) {
            newlyAcked.add(send.claimed);
        }
        if (previous == SendState.QUEUED) {
            sends.add(send);
            bytesInFlight += send.bytes;
        } else if (!next.isInFlight()) {
            bytesInFlight -= send.bytes;
        }
    }

    void fail(Send send, Failed failure) {
        failures.put(send, failure);
        move(send, SendState.FAILED);
    }

    /** Postpones an event that {@link #load} has skipped. */
    void postponeSkipped(Send send, Failed postponement) {
        skipped--;
        counts[SendState.QUEUED.ordinal()]++;
        fail(send, postponement);
    }

    /** Ends a send and leaves its row pending. */
    void abandon(Send send, SendState reason, Throwable cause) {
        lastFailure = cause;
        move(send, reason);
    }

    /** The next send to time out; {@code null} if none awaits an ack. */
    Send oldestSent() {
        if (count(SendState.SENT) == 0) {
            return null;
        }
        while (sends.get(oldestSent).state() != SendState.SENT) {
            oldestSent++;
        }
        return sends.get(oldestSent);
    }

    Outcome outcome() {
        List<Claimed> acked = new ArrayList<>(count(SendState.ACKED));
        for (Send send : sends) {
            if (send.state() == SendState.ACKED) {
                acked.add(send.claimed);
            }
        }
        return new Outcome(acked, List.copyOf(failures.values()));
    }

    /**
     * Lets the database work on the acked events while the broker works on the others, and returns whether there were enough.
     * Only for a pipeline: otherwise each aggregate's next send would wait for the statement.
     */
    boolean settleAheadIn(Claim claim) {
        if (newlyAcked.size() < MIN_AHEAD) {
            return false;
        }
        claim.settleAhead(List.copyOf(newlyAcked));
        newlyAcked.clear();
        return true;
    }

    /** Writes the outcome in the claim's transaction and returns how many of the acked rows were still there. */
    int settleIn(Claim claim, List<Failed> reservations) {
        moreRows = claim.more();
        ready.clear();
        Outcome outcome = outcome();
        return claim.settle(new Outcome(
                outcome.published(),
                Stream.concat(outcome.failed().stream(), reservations.stream()).toList()));
    }

    /** The outcome is committed. No send may have changed its state since it was written. */
    void settled(int found, Listeners listeners) {
        int acked = count(SendState.ACKED);
        Map<Send, Failed> parked = new LinkedHashMap<>(failures);
        failures.clear();
        settleFailures = 0;
        for (Send send : sends) {
            if (send.state() == SendState.ACKED) {
                move(send, SendState.PUBLISHED);
            } else if (send.state() == SendState.FAILED) {
                move(send, SendState.SET_ASIDE);
            }
        }
        if (found > 0) {
            listeners.tell(each -> each.settled(shard.id, found));
        }
        if (found < acked) {
            listeners.tell(each -> each.settledElsewhere(shard.id, acked - found));
        }
        parked.forEach((send, failure) -> Failures.report(send, failure, listeners));
    }

    void settleFailed(long now, Backoff backoff) {
        settleAt = now + backoff.after(++settleFailures);
    }

    /** Drops the queued sends: a later claim reads them again, and a connector may keep their predecessors for long. */
    void endClaim(long now) {
        phase = Phase.LINGERING;
        ready.clear();
        newlyAcked.clear();
        settleAt = now;
        reservedAt = now;
        sends.forEach(send -> send.successor = null);
    }

    void detach() {
        phase = Phase.DETACHED;
    }

    /** Forgets the sends that have reached a final state, and returns whether there were any. */
    boolean prune() {
        if (sends.size() == inFlight()) {
            return false;
        }
        sends = inFlight() == 0
                ? List.of()
                : sends.stream().filter(send -> send.state().isInFlight()).toList();
        oldestSent = 0;
        return true;
    }

    /** Any worker may call this on a detached batch. */
    Stream<Chain> chainsInFlight() {
        return sendsInFlight().map(send -> Chain.of(send.claimed));
    }

    Stream<Send> sendsInFlight() {
        return sends.stream().filter(send -> send.state().isInFlight());
    }

    /** Whether a send awaits its ack, or the destination's capacity. */
    boolean isBusy() {
        return count(SendState.SENT) > 0 || !ready.isEmpty();
    }

    /** Nanoseconds until the batch is to be settled or, with nothing to settle, detached. */
    long untilDue(long now) {
        if (isUnsettled()) {
            return settleAt - now;
        }
        return phase == Phase.LINGERING ? settleAt + LINGER_NANOS - now : Long.MAX_VALUE;
    }

    Phase phase() {
        return phase;
    }

    int count(SendState state) {
        return counts[state.ordinal()];
    }

    int inFlight() {
        return count(SendState.SENT) + count(SendState.ACKED) + count(SendState.FAILED);
    }

    int sendable() {
        return sendable;
    }

    int eventsInMemory() {
        return phase == Phase.CLAIMED ? readEvents : inFlight();
    }

    long bytesInMemory() {
        return phase == Phase.CLAIMED ? readBytes : bytesInFlight;
    }

    boolean isUnsettled() {
        return count(SendState.ACKED) + count(SendState.FAILED) > 0;
    }

    boolean hasAcks() {
        return count(SendState.ACKED) + count(SendState.PUBLISHED) > 0;
    }

    /** Whether the claim has published all that it read, and has left more. */
    boolean isFlowing() {
        return moreRows && readEvents > 0 && count(SendState.PUBLISHED) == readEvents;
    }

    /** Whether the claim has published all that the shard had. */
    boolean hasEmptiedShard() {
        return !moreRows && count(SendState.PUBLISHED) == readEvents;
    }

    boolean hasAbandoned() {
        return count(SendState.SUSPECTED) + count(SendState.UNAVAILABLE) > 0;
    }

    Throwable lastFailure() {
        return lastFailure;
    }

    /** A claim that read busy chains only would read the same rows again. */
    boolean hasMoreWork() {
        boolean allSkipped = skipped > 0 && skipped == readEvents;
        return !allSkipped && (moreRows || count(SendState.QUEUED) + count(SendState.ABORTED) > 0 || hasAbandoned());
    }
}
