package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.junit.jupiter.api.Test;

/** A relay that has no heartbeat, and starts its workers only when they demand it. */
class WorkerThreadTest extends RelayFixture implements WorkerThreads {

    private final AtomicInteger slices = new AtomicInteger();
    private final Broker broker = Broker.confirming();
    private Relay relay;

    @Test
    void aCommitThatReachesOnlyTheEndingThreadGetsAnother() {
        Destinations destinations = Destinations.all(broker);
        relay = new Relay(
                store,
                destinations,
                new RelayFamily(Set.of(CHANNEL), destinations, CONFIG),
                new RelayRuntime(this, ahead::get, () -> 0.5, (event, cause) -> Trouble.CHANNEL, List.of()),
                () -> relay.startWorkers());
        relay.start();
        try {
            commit();

            eventually().until(() -> broker.arrived().size() == 2);
            assertThat(threads).hasSize(2);
        } finally {
            relay.stop(Duration.ZERO);
        }
    }

    private void commit() {
        store.append(SHARD, "a");
        relay.wake(Set.of(SHARD));
    }

    @Override
    public Thread newThread(Runnable work) {
        return thread(work);
    }

    /** The worker is idle after its first slice, and has decided to end after its second. */
    @Override
    public Executor parts() {
        return slice -> {
            slice.run();
            int ended = slices.incrementAndGet();
            if (ended == 1) {
                ahead.addAndGet(Duration.ofSeconds(3).toNanos());
                LockSupport.unpark(Thread.currentThread());
            } else if (ended == 2) {
                commit();
            }
        };
    }
}
