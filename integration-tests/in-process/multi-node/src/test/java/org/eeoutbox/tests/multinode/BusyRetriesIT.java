package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.ApplicationScoped;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.Intent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Retries on a broker's channel whose consumer always has new events. An event with a negative quantity fails at once. */
class BusyRetriesIT extends Releases {

    private static final int POISON = 100;

    private final Set<Integer> repaired = ConcurrentHashMap.newKeySet();
    private final List<Integer> failures = new CopyOnWriteArrayList<>();
    private final AtomicInteger healthy = new AtomicInteger();
    private volatile boolean busy;
    private Release service;

    @ApplicationScoped
    static class BusyBilling {

        @Incoming("orders")
        @Idempotent("billing")
        void on(Shop.Placed event) {
            Shop.billing.accept(event);
            Shop.effect("billing " + event.quantity());
        }
    }

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }

    @AfterEach
    void reset() {
        busy = false;
        Shop.billing = event -> {};
        repaired.clear();
        failures.clear();
    }

    @Test
    void everyDueRetryIsCalled() throws SQLException {
        parkPoison();
        keepBusy();
        makeOverdue();
        failures.clear();

        Deployed.eventually(() -> Set.copyOf(failures).size() == POISON);
    }

    @Test
    void anOperatorsRetryGoesAheadOfOverdueOnes() throws SQLException {
        parkPoison();
        keepBusy();
        makeOverdue();

        repairAndRetry();
        failures.clear();

        awaitRepairedEffect();
        assertThat(failures).hasSizeLessThan(POISON / 3);
    }

    @Test
    void anOperatorsRetryDoesNotWaitForTheCircuitBreaker() throws SQLException {
        parkPoison();
        assertThat(logged("OUTBOX-375")).isNotEmpty();

        repairAndRetry();

        awaitRepairedEffect();
    }

    private void parkPoison() {
        Shop.billing = event -> {
            if (event.quantity() > 0) {
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            } else if (!repaired.contains(event.quantity())) {
                failures.add(event.quantity());
                throw new IllegalStateException();
            }
        };
        settings.put("outbox.consumer.orders.concurrency", "1");
        useBroker(Deployed.Source.CONNECTOR);
        service = deploy(Shop.Placed.class, BusyBilling.class);
        for (int i = 1; i <= POISON; i++) {
            receive(-i).join();
        }
        Deployed.eventually(() -> database.strings("SELECT id FROM outbox_waiting WHERE reason = 'retry'")
                        .size()
                == POISON);
    }

    private void keepBusy() {
        receive(healthy.incrementAndGet()).join();
        Deployed.eventually(() -> !database.strings("SELECT name FROM effect").isEmpty());
        busy = true;
        for (int i = 0; i < 3; i++) {
            receiveNext();
        }
    }

    private void receiveNext() {
        if (busy) {
            var _ = receive(healthy.incrementAndGet()).thenRunAsync(this::receiveNext);
        }
    }

    /** As after a night of retries that have fallen behind. Locks the shards first, as a relay does. */
    private void makeOverdue() throws SQLException {
        database.execute(
                "SELECT 1 FROM outbox_shard FOR UPDATE; UPDATE outbox_waiting SET attempts = 1,"
                        + " error_kind = 'IllegalStateException', available_at = now() - INTERVAL '1' HOUR WHERE reason = 'retry'");
    }

    /** Removes the cause of the last event's failure, and retries that event. */
    private void repairAndRetry() throws SQLException {
        var operations = new OperationsDatabase(database.operator, database.schema).as("olga");
        String id = database.strings("SELECT id FROM outbox_waiting WHERE aggregateid LIKE ?", "%o" + -POISON)
                .get(0);
        repaired.add(-POISON);
        assertThat(operations
                        .republish(UUID.fromString(id), Intent.because("repaired"))
                        .done())
                .isTrue();
    }

    private void awaitRepairedEffect() {
        Deployed.eventually(() -> database.strings("SELECT name FROM effect").contains("billing " + -POISON));
    }

    private CompletableFuture<Void> receive(int quantity) {
        Map<String, String> attributes = Map.of(
                "id",
                UUID.randomUUID().toString(),
                "source",
                "/other",
                "type",
                "order.placed",
                "subject",
                "o" + quantity);
        String payload = "{\"order\":\"o" + quantity + "\",\"quantity\":" + quantity + "}";
        return service.node()
                .receive(
                        new Envelope(EventMetadata.of(attributes, Map.of()), payload.getBytes(StandardCharsets.UTF_8)));
    }
}
