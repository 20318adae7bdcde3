package org.eeoutbox.jpa.operations;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;

/** A thread that claims the one shard of each channel in turn, with or without work, and acks all that it gets. */
@NullMarked
final class BusyRelay implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final OutboxStore store;
    private final Set<String> channels;
    private final List<UUID> published = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> loop;
    private volatile boolean stopped;

    BusyRelay(OutboxStore store, List<String> channels) {
        this.store = store;
        this.channels = Set.copyOf(channels);
        this.loop = CompletableFuture.runAsync(this::run, task -> new Thread(task).start());
    }

    private void run() {
        while (!stopped) {
            // Leaves the processor to the operator between two polls.
            LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
            for (String channel : channels) {
                store.claim(new ShardId(channel, 0), new Limits(10, 1_000_000, TIMEOUT))
                        .ifPresent(claim -> {
                            claim.events()
                                    .forEach(each -> published.add(each.event().id()));
                            claim.settle(Outcome.published(claim.events()));
                        });
            }
        }
    }

    /** Waits until no event is ready, and returns all that were published. */
    List<UUID> drain() {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> loop.isDone() || store.pending(channels).isEmpty());
        return List.copyOf(published);
    }

    /** Throws what the thread has thrown. */
    @Override
    public void close() {
        stopped = true;
        loop.join();
    }
}
