package org.eeoutbox.jpa.db.postgresql;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.Nullable;

/**
 * The positions from which claims read. Below its bound a shard has no event and gets none, but perhaps the index
 * entries of a million that were settled: the database cannot remove them while anyone holds an old snapshot.
 *
 * <p>An event that commits late has a lower position than others that left long ago. So a bound rises in three steps: a
 * position is seen; then it is seen who writes to outbox_event, which whoever has drawn a lower position does until its
 * transaction ends; and then, that all of those have ended. From there on every event up to that position can be read,
 * or never will be. Events that come back with their old positions change the number of their shard, which ends its
 * bound. For what nobody thought of, such as a crash that undoes settlements, each look for work also looks into a slice
 * below the bounds, and at last begins anew. What it finds lowers the bound.
 *
 * <p>Safe for use by several threads.
 *
 * <p>The query of {@code pg_locks} that shows the writers runs at most 20 times a second and 5 % of the time, and once a second
 * while the bounds trail by fewer than 100 positions. Every claim checks that the server has not restarted.
 */
final class LowerBounds {

    private static final long LOOK_NANOS = 50_000_000;

    /** While the bounds trail by fewer positions than this, raising them saves less than the query of pg_locks costs. */
    private static final long FEW_POSITIONS = 100;

    private static final long QUIET_PAUSE_NANOS = 1_000_000_000;
    private static final long LONGEST_PAUSE_NANOS = 5_000_000_000L;

    /** The most of the time that looks may take: each takes longer the more locks there are in the whole server. */
    private static final double LOOKING = 0.05;

    /**
     * How much longer than the fastest poll a poll may take before the next slices are made smaller. Otherwise they
     * grow.
     */
    private static final long SLOW_NANOS = 10_000_000;

    private static final long LEAST_SLICE = 1_000;
    private static final long LARGEST_SLICE = 1L << 40;

    private static final String PREPARED = "-1/";

    /**
     * Who was writing after a position had been drawn. Another server, or the same after a crash, has others.
     *
     * @param renamed whether these are all prepared to commit in two phases, which gives a transaction another name
     */
    private record Writers(String server, Set<String> transactions, long position, boolean renamed) {}

    /** A question that is about to be asked: who is writing? */
    record Look(@Nullable Object before, long highest, long at) {}

    /**
     * How to read a shard, or how it can be read.
     *
     * @param server on which this is true; {@code null} if nobody knows
     * @param number the shard's number in outbox_shard with which it is true
     * @param from the lowest position
     * @param complete up to where all events can be seen
     */
    record Bound(ShardId shard, @Nullable String server, long number, long from, long complete) {}

    /** What a look for work is to look into below a bound: from one position to before another. */
    record Slice(Bound bound, long from, long to) {}

    private final LongSupplier clock;
    private final Map<ShardId, Bound> bounds = new HashMap<>();
    private final Map<ShardId, Long> seenFrom = new HashMap<>();
    private long slice = LEAST_SLICE;
    private long shortestLook = Long.MAX_VALUE;
    private @Nullable Writers awaited;
    private long pause = LOOK_NANOS;
    private long nextLookAt;
    private long lastLookAt;
    private long highest;
    private long complete;

    LowerBounds(LongSupplier clock) {
        this.clock = clock;
    }

    /** To be called before a claim: what to ask along with it; {@code null} if that was asked just now. */
    synchronized @Nullable Look look() {
        long now = clock.getAsLong();
        boolean quiet = highest - complete < FEW_POSITIONS && now - lastLookAt < QUIET_PAUSE_NANOS;
        if (awaited != null && (quiet || now - nextLookAt < 0)) {
            return null;
        }
        lastLookAt = now;
        nextLookAt = now + pause;
        return new Look(awaited, highest, now);
    }

    /** The answer: the server, and after it the transactions that write, apart from each other by blanks. */
    @SuppressWarnings("ReferenceEquality") // An equal value may belong to a later look.
    synchronized void looked(Look look, String serverAndWriters) {
        if (look.before() != awaited) {
            return;
        }
        List<String> words = List.of(serverAndWriters.split(" "));
        String server = words.get(0);
        Set<String> writing = Set.copyOf(words.subList(1, words.size()));
        if (awaited == null || !awaited.server().equals(server)) {
            forget();
            awaited = new Writers(server, writing, 0, false);
        } else if (Collections.disjoint(writing, awaited.transactions())) {
            Set<String> prepared = writing.stream()
                    .filter(transaction -> transaction.startsWith(PREPARED))
                    .collect(Collectors.toSet());
            if (awaited.renamed() || prepared.isEmpty()) {
                complete = awaited.position();
                awaited = new Writers(server, writing, look.highest(), false);
            } else {
                awaited = new Writers(server, prepared, awaited.position(), true);
            }
        }
        long rare = (long) ((clock.getAsLong() - look.at()) / LOOKING);
        pause = Math.max(LOOK_NANOS, Math.min(rare, LONGEST_PAUSE_NANOS));
        nextLookAt = look.at() + pause;
    }

    /** A claim that does not query the writers still names its server, so that no bound outlives a restart or a failover. */
    synchronized void connectedTo(String server) {
        if (awaited != null && !awaited.server().equals(server)) {
            forget();
        }
    }

    /** The server may have lost its last changes. */
    synchronized void forget() {
        awaited = null;
        bounds.clear();
        seenFrom.clear();
        shortestLook = Long.MAX_VALUE;
        highest = 0;
        complete = 0;
    }

    /** How to read a shard that is locked and has this number. */
    synchronized Bound of(ShardId shard, long number) {
        String server = awaited == null ? null : awaited.server();
        Bound known = bounds.get(shard);
        long from = known != null && known.number() == number ? known.from() : 0;
        return new Bound(shard, server, number, from, complete);
    }

    /** A shard was read in this way; the first and the last position that were found, or 0 for none. */
    synchronized void read(Bound bound, long first, long last) {
        if (awaited != null && awaited.server().equals(bound.server())) {
            long from = first == 0 ? bound.complete() : Math.min(bound.complete(), first);
            bounds.put(
                    bound.shard(),
                    new Bound(
                            bound.shard(),
                            bound.server(),
                            bound.number(),
                            Math.max(bound.from(), from),
                            bound.complete()));
            highest = Math.max(highest, last);
        }
    }

    /**
     * What a look at all shards at once has to know: all bounds, each with the next slice below it. They go down from there,
     * since index entries are as dense as an old snapshot has kept them, and none are left behind it.
     */
    synchronized List<Slice> slices() {
        List<Slice> slices = new ArrayList<>();
        for (Bound bound : bounds.values()) {
            long to = Math.min(bound.from(), seenFrom.getOrDefault(bound.shard(), bound.from()));
            slices.add(new Slice(bound, Math.max(0, to - slice), to));
        }
        return slices;
    }

    /**
     * Records a poll's duration, and lowers the bounds of the shards in which it has found events below them. A shard
     * that has been searched to its beginning is not searched again until all shards have been.
     */
    synchronized void seen(List<Slice> slices, Set<ShardId> below, long nanos) {
        for (Slice each : slices) {
            ShardId shard = each.bound().shard();
            seenFrom.put(shard, each.from());
            if (below.contains(shard)) {
                bounds.computeIfPresent(
                        shard,
                        (same, known) -> new Bound(
                                shard,
                                known.server(),
                                known.number(),
                                Math.min(known.from(), each.from()),
                                known.complete()));
            }
        }
        shortestLook = Math.min(shortestLook, nanos);
        if (slices.stream().allMatch(each -> each.from() == 0)) {
            seenFrom.clear();
            slice = LEAST_SLICE;
        } else if (nanos - shortestLook > SLOW_NANOS) {
            slice = Math.max(LEAST_SLICE, slice / 4);
        } else {
            slice = Math.min(LARGEST_SLICE, 2 * slice);
        }
    }
}
