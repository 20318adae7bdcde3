package org.eeoutbox.relay.engine;

import org.eeoutbox.spi.ShardId;

/** A shard as its {@link ShardQueue} sees it; the queue's lock guards the package-private fields. */
final class Shard {

    enum State {
        IDLE,
        READY,
        TAKEN,
        DELAYED
    }

    final ShardId id;

    /** For whoever has taken the shard. */
    final UnknownEvents unknown = new UnknownEvents();

    State state = State.IDLE;

    /** Whether somebody rang for it since it was taken: its work may have come too late for the claim's reading. */
    boolean rungWhileTaken;

    long readyAt;

    /** Claims in a row with a failed send; for whoever has taken it. */
    int failures;

    /** Claims in a row that found it held by another relay; for whoever has taken it. */
    int refusals;

    /** After a failure, the next claim is not pipelined, which isolates the cause. Set by any worker. */
    volatile boolean stepwise;

    /** Its last claim has read retries that the destination holds back. */
    boolean hasHeldRetries;

    /** So many events at once are no backlog yet, and pass the adaptive throttle. */
    static final int BURST = 250;

    /** The events sent since a claim last emptied the shard, up to {@link #BURST}; for its worker. */
    int streak;

    /** Whether it has a backlog, and until when the throttles delay its next claim; for its worker. */
    boolean throttled;

    long throttledUntil;

    /** Whether its last claim published all its events, and left more; for its worker. */
    boolean flowing;

    /** Whether its last claim emptied it of a few events and published them; for its worker. */
    boolean emptied;

    Shard(ShardId id) {
        this.id = id;
    }

    /** Whether it probably has only a few events and no trouble, so that it can be claimed jointly with others. */
    boolean isQuiet() {
        return emptied && refusals == 0;
    }
}
