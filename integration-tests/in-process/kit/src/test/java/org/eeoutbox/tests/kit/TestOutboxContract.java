package org.eeoutbox.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.spi.Tenants;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.eeoutbox.tests.kit.Shop.OrderPlaced;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls each method of {@link TestOutbox}. A subclass chooses the database and the provider. */
abstract class TestOutboxContract {
    @Inject
    TestOutbox outbox;

    @Inject
    Shop.Orders orders;

    @Inject
    Shop.Billing billing;

    @Inject
    Outbox messages;

    @Test
    void publishesReceivesAndRedelivers() {
        outbox.inRolledBackTransaction(() -> orders.place("never"));
        outbox.inTransaction(() -> orders.place("thé"));
        outbox.failChannel("orders");
        outbox.relay();
        assertThat(outbox.committed(OrderPlaced.class)).containsExactly(new OrderPlaced("thé"));
        assertThat(outbox.pending()).isEqualTo(outbox.committed());

        outbox.restoreChannel("orders");
        outbox.relay();
        assertThat(outbox.published()).isEqualTo(outbox.committed());
        assertThat(outbox.published(OrderPlaced.class)).containsExactly(new OrderPlaced("thé"));

        outbox.receive("orders", new OrderPlaced("jam"));
        outbox.receive("orders", "order.placed", "{\"item\":\"milk\"}");
        outbox.receive(order("rum").build());
        outbox.redeliver();
        assertThat(billing.billed()).containsExactly("jam", "milk", "rum", "thé");
        assertThat(outbox.pending()).isEmpty();
    }

    @Test
    void parksQuarantinesAndRepublishes() {
        outbox.enableParking();
        outbox.expectFailure(IllegalStateException.class);
        billing.failOnce("tea", new IllegalStateException("No price"));
        billing.failOnce("rum", new PermanentFailureException("Not for sale"));
        orders.place("tea");
        orders.place("rum");
        assertThatThrownBy(outbox::relay).hasRootCauseMessage("Not for sale");
        assertThat(outbox.parked()).hasSize(2);
        assertThat(outbox.quarantined()).extracting(OutboxMessage::aggregateId).containsExactly("rum");

        outbox.expectFailures();
        billing.failOnce("tea", new ArithmeticException());
        outbox.relay();
        assertThat(billing.billed()).isEmpty();

        outbox.operations()
                .republish(EventCriteria.in(EventState.QUARANTINED), Intent.because("licensed"), progress -> {});
        outbox.relay();
        assertThat(billing.billed()).containsExactly("rum", "tea");
        assertThat(outbox.parked()).isEmpty();
    }

    @Test
    void letsTimePass() {
        schedule("tea", Duration.ofDays(40));
        schedule("jam", Duration.ofDays(400));
        outbox.advanceTime(Duration.ofDays(40).minusHours(1));
        outbox.relay();
        assertThat(outbox.scheduled()).hasSize(2);

        outbox.advanceTime(Duration.ofHours(1));
        outbox.relay();
        assertThat(outbox.scheduled(OrderPlaced.class)).containsExactly(new OrderPlaced("jam"));
        assertThat(billing.billed()).containsExactly("tea");

        outbox.releaseDelayed();
        outbox.relay();
        assertThat(billing.billed()).containsExactly("jam", "tea");
    }

    @Test
    void checksTheContract(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("contract.json");
        System.setProperty("updateOutboxContract", "");
        try {
            outbox.assertContract(file, new OrderPlaced("tea"));
        } finally {
            System.clearProperty("updateOutboxContract");
        }
        outbox.assertContract(file, new OrderPlaced("tea"));

        Files.writeString(file, Files.readString(file).replace("item", "article"));
        assertThatThrownBy(() -> outbox.assertContract(file, new OrderPlaced("tea")))
                .hasMessageContaining("'article' is gone");
    }

    private void schedule(String item, Duration delay) {
        outbox.inTransaction(() -> messages.append(
                order(item).unordered().availableAt(Instant.now().plus(delay)).build()));
    }

    private static OutboxMessage.Builder order(String item) {
        return OutboxMessage.about("order", item)
                .type("order.placed")
                .channel("orders")
                .json("{\"item\":\"" + item + "\"}");
    }

    @Nested
    @OutboxTest(beans = ThreadTenants.class)
    class WithTenants {
        @Test
        void separatesTheirEvents() {
            outbox.runAs("acme", () -> orders.place("tea"));
            outbox.relay();

            assertThat(outbox.forTenant("acme").committed(OrderPlaced.class)).containsExactly(new OrderPlaced("tea"));
            assertThat(outbox.forTenant("globex").committed()).isEmpty();
            assertThat(billing.billed()).containsExactly("tea");
        }
    }

    @ApplicationScoped
    public static class ThreadTenants implements Tenants {
        private static final ThreadLocal<String> CURRENT = new ThreadLocal<>();

        @Override
        public Optional<String> current() {
            return Optional.ofNullable(CURRENT.get());
        }

        @Override
        public boolean exists(String tenant) {
            return true;
        }

        @Override
        public void runAs(String tenant, Runnable call) {
            String before = CURRENT.get();
            CURRENT.set(tenant);
            try {
                call.run();
            } finally {
                CURRENT.set(before);
            }
        }
    }
}
