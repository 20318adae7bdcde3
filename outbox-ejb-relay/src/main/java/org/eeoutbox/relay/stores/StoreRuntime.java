package org.eeoutbox.relay.stores;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.eeoutbox.relay.engine.WorkerThreads;

/**
 * The threads and times with which listed stores are served.
 *
 * @param threads for polls, retention and the supervisor
 * @param nanoClock a monotonic clock
 * @param heartbeat how often a busy store is polled
 * @param idlePoll how often an idle one is; if empty, that follows from the number of stores
 * @param stopGrace how long a stopping relay waits for acks
 */
public record StoreRuntime(
        WorkerThreads threads,
        LongSupplier nanoClock,
        Duration heartbeat,
        Optional<Duration> idlePoll,
        Duration stopGrace) {

    private static final long MIN_IDLE_SECONDS = 10;

    /** Polls renew the application's registration, which others take for stopped after an hour. */
    private static final long MAX_IDLE_SECONDS = 600;

    long now() {
        return nanoClock.getAsLong();
    }

    /**
     * By default, all idle stores together get one poll a second. Neither the CPU time nor the connections that their pools
     * keep open after a poll then grow with their number.
     */
    long idleNanos(int stores) {
        return idlePoll.orElseGet(
                        () -> Duration.ofSeconds(Math.max(MIN_IDLE_SECONDS, Math.min(stores, MAX_IDLE_SECONDS))))
                .toNanos();
    }
}
