package org.eeoutbox.relay.delivery.isolation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The settings, events and outages of one run of the {@link ModelNode}. Times are in milliseconds.
 *
 * @param timeout {@link #NEVER} if there is none
 */
record Traffic(
        int concurrency,
        boolean diverts,
        boolean breaker,
        int attempts,
        long timeout,
        List<Arrival> arrivals,
        List<Outage> outages) {

    static final long NEVER = Long.MAX_VALUE / 4;
    static final long SLOW_AFTER = 5_000;
    static final int SPARE_THREADS = 8;

    private static final List<Reply> OF_AN_HOUR = List.copyOf(EnumSet.range(Reply.SUCCEEDS, Reply.STICKS));

    /** What a call does. */
    enum Reply {
        SUCCEEDS(10),
        SUCCEEDS_SLOWLY(10_000),
        FAILS(10),
        FAILS_SLOWLY(1_500),
        TIMES_OUT(30_000),
        HANGS(NEVER),
        /** The call hangs, and ignores the interrupt. */
        STICKS(NEVER),
        // Only under full load.
        SUCCEEDS_AFTER_WORK(100),
        FAILS_AT_ONCE(1),
        FAILS_AFTER_WORK(80);

        final long millis;

        Reply(long millis) {
            this.millis = millis;
        }

        boolean succeeds() {
            return this == SUCCEEDS || this == SUCCEEDS_SLOWLY || this == SUCCEEDS_AFTER_WORK;
        }
    }

    /** An event. If the reply comes only {@code once}, its later calls succeed. */
    record Arrival(long at, Reply reply, boolean once, int aggregate, boolean needsService) {}

    record Outage(long from, long until, Reply reply) {}

    /** The settings of a fixed case, without events. */
    static Traffic with(int concurrency, boolean breaker, long timeout) {
        return new Traffic(concurrency, true, breaker, 10, timeout, new ArrayList<>(), new ArrayList<>());
    }

    /** An hour of bursts and outages. */
    static Traffic of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        boolean breaker = random.nextBoolean();
        Traffic traffic = new Traffic(
                1 << random.nextInt(3),
                random.nextInt(4) > 0,
                breaker,
                random.nextInt(breaker ? 2 : 1, 5),
                random.nextInt(4) > 0 ? 60_000 : NEVER,
                new ArrayList<>(),
                new ArrayList<>());
        for (long at = 0; at < 3_600_000; at += random.nextInt(600_000)) {
            Reply reply = OF_AN_HOUR.get(random.nextInt(OF_AN_HOUR.size()));
            if (random.nextInt(5) == 0) {
                traffic.outages.add(
                        new Outage(at, at + random.nextInt(reply.millis == NEVER ? 70_000 : 900_000), reply));
            } else {
                traffic.add(at, 1 + random.nextInt(reply.millis == NEVER ? 3 : 15), reply, random.nextBoolean());
            }
            traffic.add(at + random.nextInt(20_000), random.nextInt(15), Reply.SUCCEEDS, false);
        }
        return traffic;
    }

    /** Adds events at two a second, each with an aggregate of its own. */
    Traffic add(long from, int count, Reply reply, boolean once) {
        for (int i = 0; i < count; i++) {
            arrivals.add(new Arrival(from + 500L * i, reply, once, arrivals.size(), true));
        }
        arrivals.sort(Comparator.comparingLong(Arrival::at));
        return this;
    }

    Reply reply(Arrival event, int earlierCalls, long now) {
        for (Outage outage : outages) {
            if (event.needsService() && outage.from() <= now && now < outage.until()) {
                return outage.reply();
            }
        }
        return event.once() && earlierCalls > 0 ? Reply.SUCCEEDS : event.reply();
    }
}
