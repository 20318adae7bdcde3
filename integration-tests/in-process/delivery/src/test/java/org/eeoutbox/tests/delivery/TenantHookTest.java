package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.Optional;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.EventId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.spi.Tenants;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which transactions get {@link Tenants#afterBegin}, here of a produced bean that begins transactions itself. */
@OutboxTest(beans = TenantHookTest.Shop.class)
@Tag("smoke")
class TenantHookTest {

    @Inject
    TestOutbox outbox;

    @Inject
    Shop.Orders orders;

    @BeforeEach
    void prepare() {
        Effects.create();
    }

    @Test
    void aConsumersTransactionsArePreparedAndARequestsAreNot() {
        outbox.runAs("acme", () -> orders.place("42"));
        assertThat(Effects.all()).isEmpty();

        outbox.relay();

        assertThat(Effects.all()).containsExactlyInAnyOrder("prepared acme", "prepared acme", "audited");
    }

    @Test
    void soAreThoseOfAMethodThatTheOutboxDoesNotCallItself() {
        outbox.runAs("globex", () -> orders.imported("id-1"));

        assertThat(Effects.all()).containsExactlyInAnyOrder("prepared globex", "prepared globex", "audited");
    }

    public static final class Shop {
        private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

        private Shop() {}

        @Outboxed(aggregate = "order", type = "placed", channel = "orders")
        public record Placed(@AggregateId String id) {}

        @ApplicationScoped
        public static class Apart {
            @Transactional(Transactional.TxType.REQUIRES_NEW)
            public void run(Runnable work) {
                work.run();
            }
        }

        @ApplicationScoped
        public static class Orders {
            @Inject
            Event<Placed> placed;

            @Inject
            Apart apart;

            @Transactional
            public void place(String id) {
                placed.fire(new Placed(id));
            }

            @Incoming("orders")
            @Idempotent("billing")
            public void on(Placed event) {
                apart.run(() -> Effects.add("audited"));
            }

            @Transactional
            @Idempotent("importing")
            public void imported(@EventId String id) {
                apart.run(() -> Effects.add("audited"));
            }
        }

        @ApplicationScoped
        public static class Producer {
            @Produces
            @ApplicationScoped
            Tenants tenants(Apart apart) {
                return new Tenants() {
                    @Override
                    public Optional<String> current() {
                        return Optional.ofNullable(TENANT.get());
                    }

                    @Override
                    public boolean exists(String tenant) {
                        return true;
                    }

                    @Override
                    public void runAs(String tenant, Runnable call) {
                        String before = TENANT.get();
                        TENANT.set(tenant);
                        try {
                            call.run();
                        } finally {
                            TENANT.set(before);
                        }
                    }

                    @Override
                    public void afterBegin(String tenant) {
                        apart.run(() -> {});
                        Effects.add("prepared " + tenant);
                    }
                };
            }
        }
    }
}
