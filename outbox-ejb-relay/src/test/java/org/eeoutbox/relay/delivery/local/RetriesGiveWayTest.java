package org.eeoutbox.relay.delivery.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.TestSettings;
import org.eeoutbox.relay.delivery.TestDeliveries;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.call.LocalRow;
import org.eeoutbox.relay.delivery.route.StoreGate;
import org.eeoutbox.relay.delivery.route.StoreHandle;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.relay.delivery.rules.EventOrigin;
import org.eeoutbox.relay.delivery.schedule.Scheduler;
import org.eeoutbox.spi.OutboxStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The order in which one thread calls a consumer with retries and new events that are all ready. All calls take equally long. */
class RetriesGiveWayTest {

    private final ConsumerSettings settings =
            TestSettings.of(OnFailure.RETRY, OptionalInt.empty(), Duration.ofHours(1), 0, Optional.empty());
    private final AtomicLong clock = new AtomicLong();
    private final Scheduler scheduler = TestDeliveries.scheduler(settings, 1, Thread::new, clock::get);
    private final List<String> calls = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        scheduler.stop();
    }

    /** F is a retry that fails, S one that succeeds, n a new event, and f a new event that fails. */
    @ParameterizedTest
    @CsvSource({"FFFnn, nFnFF", "FFFnnn, nFnnFF", "SSSnnn, nSnSnS", "SSffn, fSfSn"})
    void retriesGiveWayOnlyAfterOneHasFailed(String ready, String called) {
        assertThat(deliver(ready)).isEqualTo(called);
    }

    @Test
    void aBacklogStarvesNoRetryAndASuccessEndsTheGivingWay() {
        assertThat(deliver("FFSSS" + "n".repeat(12))).isEqualTo("nFnnnnFnnnnSnSnSn");
    }

    private String deliver(String events) {
        var consumers = new LocalDestination.Consumers(
                this::delivery,
                each -> Optional.empty(),
                () -> false,
                /* ofCopies= */ true,
                (claimed, store) -> false,
                Optional::empty);
        LocalDestination destination = new LocalDestination(
                "orders",
                scheduler,
                new StoreGate(settings, System::nanoTime, tenant -> false),
                consumers,
                new StoreHandle("default", () -> null, () -> true, () -> true));
        for (int i = 0; i < events.length(); i++) {
            char kind = events.charAt(i);
            UUID id = UUID.randomUUID();
            OutboxMessage message = OutboxMessage.about("order", id.toString())
                    .type("" + kind)
                    .channel("orders")
                    .build();
            Row row = new Row(
                    new OutboxEvent(id, message, OptionalLong.of(1), OptionalLong.of(0), Instant.EPOCH, 0, 1),
                    Character.isUpperCase(kind) ? 1 : 0,
                    Optional.empty());
            destination.open(() -> List.of(List.of(row))).send(row, result -> {});
        }
        scheduler.start();
        await().until(() -> calls.size() == events.length());
        return String.join("", calls);
    }

    private Delivery delivery(LocalRow row) {
        String kind = row.event().message().type();
        return TestDeliveries.of(
                TestDeliveries.twoAttempts(EventOrigin.LOCAL, OnFailure.RETRY, Duration.ofSeconds(1)), supervision -> {
                    calls.add(kind);
                    clock.addAndGet(Duration.ofMillis(10).toNanos());
                    return kind.equalsIgnoreCase("f") ? TestDeliveries.failure(new IOException()) : CallVerdict.DONE;
                });
    }

    private record Row(OutboxEvent event, int attempts, Optional<OutboxStore.RowFault> fault)
            implements OutboxStore.Claimed {}
}
