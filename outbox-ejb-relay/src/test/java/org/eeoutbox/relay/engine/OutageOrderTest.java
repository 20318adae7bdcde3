package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** A recovery that comes while the failure is still being told is told after it, or the failure would stay for ever. */
class OutageOrderTest {

    private final List<String> told = new CopyOnWriteArrayList<>();

    /** Is told first, and lets the recovery come meanwhile. */
    private final class Recovering implements RelayListener {

        private Runnable recovery;
        private Thread recovering;

        private void recover() {
            recovering = new Thread(recovery);
            recovering.start();
            await().until(() -> recovering.getState() == Thread.State.BLOCKED || !recovering.isAlive());
        }

        @Override
        public void paused(String channel, Duration delay, Throwable cause) {
            recover();
        }

        @Override
        public void storeFailed(Throwable cause) {
            recover();
        }
    }

    private final class Recording implements RelayListener {

        @Override
        public void paused(String channel, Duration delay, Throwable cause) {
            told.add("paused");
        }

        @Override
        public void resumed(String channel) {
            told.add("resumed");
        }

        @Override
        public void storeFailed(Throwable cause) {
            told.add("failed");
        }

        @Override
        public void storeRecovered() {
            told.add("recovered");
        }
    }

    private final Recovering recovering = new Recovering();
    private final Listeners listeners = new Listeners(List.of(recovering, new Recording()));

    @Test
    void ofAChannel() throws InterruptedException {
        Channel channel =
                new Channel("orders", new Broker(), new SharedChannel(0), new Backoff(1, 1, () -> 0), listeners);
        recovering.recovery = () -> channel.confirmed(new UUID(0, 1));
        channel.trouble(0, new IllegalStateException(), true);
        recovering.recovering.join();
        assertThat(told).containsExactly("paused", "resumed");
    }

    @Test
    void ofTheStore() throws InterruptedException {
        StoreHealth health = new StoreHealth(listeners, System::nanoTime, Duration.ZERO);
        recovering.recovery = health::answered;
        health.failed(new IllegalStateException());
        recovering.recovering.join();
        assertThat(told).containsExactly("failed", "recovered");
    }
}
