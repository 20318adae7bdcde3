package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.eeoutbox.tests.delivery.TenantShop.Books;
import org.eeoutbox.tests.delivery.TenantShop.Login;
import org.eeoutbox.tests.delivery.TenantShop.Paid;
import org.eeoutbox.tests.delivery.TenantShop.Placed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a user's test can do with tenants. */
@OutboxTest(
        beans = TenantShop.class,
        config = {
            "mp.messaging.incoming.parking.connector=smallrye-kafka",
            "mp.messaging.incoming.skipping.connector=smallrye-kafka",
            "mp.messaging.incoming.batched.connector=smallrye-kafka",
            "outbox.attempts.max=100"
        })
@Tag("smoke")
class TenantsKitTest {

    @Inject
    TestOutbox outbox;

    @Inject
    Books books;

    @Inject
    Login login;

    @Inject
    Outbox appender;

    @Inject
    Instance<RequestContextController> requests;

    @BeforeEach
    void prepare() {
        TenantShop.reset();
    }

    /** The next deployment reads the list before its test begins. */
    @AfterEach
    void unlist() {
        TenantShop.STORES.clear();
    }

    private static OutboxMessage.Builder message(String channel, String type, String name) {
        return OutboxMessage.about("order", "42").channel(channel).type(type).json("{\"name\":\"" + name + "\"}");
    }

    @Test
    void eventsAreFiredAndDeliveredAsTheirTenants() {
        outbox.runAs("acme", () -> books.place("42", "anvil"));
        outbox.forTenant("globex").inTransaction(() -> books.place("42", "globe"));
        outbox.forTenant("globex").inRolledBackTransaction(() -> books.place("42", "undone"));

        outbox.forTenant("acme").relay();
        outbox.redeliver();

        assertThat(Effects.all()).containsExactly("acme:anvil", "globex:globe");
        assertThat(outbox.forTenant("acme").published(Placed.class)).containsExactly(new Placed("42", "anvil"));
        assertThat(outbox.forTenant("globex").committed())
                .extracting(OutboxMessage::aggregateId)
                .containsExactly("42");
        assertThat(outbox.published()).extracting(OutboxMessage::aggregateId).containsExactly("acme/42", "globex/42");
        assertThat(login.tenant()).isNull();
        assertThatThrownBy(() -> outbox.runAs("initech", () -> {}))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("does not accept 'initech'");
        assertThatThrownBy(() -> outbox.forTenant(" ")).hasMessageContaining("it is blank");
    }

    @Test
    void scheduledAndReplayedEventsKeepTheirTenant() {
        outbox.forTenant("acme")
                .inTransaction(() -> appender.append(message("orders", "placed", "later")
                        .unordered()
                        .availableAfter(Duration.ofHours(1))
                        .build()));
        assertThat(outbox.forTenant("acme").scheduled()).hasSize(1);
        outbox.releaseDelayed();
        outbox.relay();
        assertThat(Effects.all()).containsExactly("acme:later");

        Effects.update("DELETE FROM outbox_inbox");
        outbox.operations()
                .replay(
                        EventCriteria.in(EventState.PUBLISHED)
                                .between(Instant.EPOCH, Instant.now().plusSeconds(60)),
                        Intent.because("test"),
                        done -> {});
        outbox.relay();

        assertThat(Effects.all()).containsExactly("acme:later", "acme:later");
    }

    @Test
    void aReceivedEventHasItsOwnTenantOrADerivedOne() {
        outbox.forTenant("globex").receive("payments", new Paid("own"));
        outbox.receive(
                message("payments", "paid", "derived").header("customer", "A").build());
        outbox.forTenant("globex")
                .receive(message("payments", "paid", "both")
                        .header("customer", "A")
                        .build());
        outbox.forTenant("acme").receive("payments", "refunded", "{}");

        assertThat(Effects.all()).containsExactly("globex:own", "acme:derived", "globex:both", "acme:upcast for acme");
    }

    @Test
    void anEventWithoutAKnownTenantReachesNoConsumer() {
        assertThatThrownBy(() -> outbox.receive("payments", new Paid("missing")))
                .rootCause()
                .hasMessageContainingAll("names no tenant", "'outboxtenant'", "Tenants.derive");
        assertThatThrownBy(() -> outbox.forTenant("ini\u2028tech").receive("payments", new Paid("unknown")))
                .rootCause()
                .hasMessageContainingAll("is unknown", "Tenants.exists")
                .hasMessageNotContaining("\u2028");
        TenantShop.CUSTOMERS.put("X", "x\ny");
        assertThatThrownBy(() -> outbox.receive(message("payments", "paid", "invalid")
                        .header("customer", "X")
                        .build()))
                .rootCause()
                .hasMessageContainingAll("invalid name", "Correct what Tenants.derive returns");

        outbox.receive("payments", "noted", "{}");

        assertThat(TenantShop.TRIED).isEmpty();
    }

    @Test
    void aBrokenRunAsSettlesNothing() {
        outbox.runAs("acme", () -> books.place("42", "anvil"));
        Consumer<Runnable> swallows = call -> {
            try {
                call.run();
            } catch (RuntimeException e) {
                TenantShop.ASKED.add("swallowed");
            }
        };
        Consumer<Runnable> elsewhere = call -> CompletableFuture.runAsync(
                        () -> {
                            RequestContextController request = requests.get();
                            request.activate();
                            login.set("acme");
                            swallows.accept(call);
                            request.deactivate();
                        },
                        task -> Nodes.daemon(task).start())
                .join();
        Consumer<Runnable> asAnother = call -> {
            login.set("globex");
            swallows.accept(call);
        };
        for (Consumer<Runnable> broken : List.of(call -> {}, elsewhere, asAnother)) {
            TenantShop.runner = broken;
            assertThatThrownBy(outbox::relay).rootCause().hasMessageContaining("Tenants.runAs for 'acme' has not");
        }
        assertThat(TenantShop.TRIED).isEmpty();

        TenantShop.runner = swallows;
        TenantShop.POISON.add("acme:anvil");
        assertThatThrownBy(outbox::relay).rootCause().hasMessage("Cannot book acme:anvil");
        assertThat(outbox.pending()).hasSize(1);

        TenantShop.POISON.clear();
        outbox.relay();
        assertThat(Effects.all()).containsExactly("acme:anvil");
    }

    @Test
    void aBeanThatListsStoresWorksInTheOneDatabase() throws NamingException {
        TenantShop.STORES.put("acme", InitialContext.doLookup("java:/jdbc/tenants/acme"));
        outbox.expectFailure(IllegalStateException.class);
        TenantShop.POISON.add("acme:paid");
        outbox.runAs("acme", () -> books.place("42", "anvil"));
        outbox.forTenant("acme").receive("parking", new Paid("paid"));
        assertThat(outbox.forTenant("acme").pending()).hasSize(2);

        TenantShop.POISON.clear();
        outbox.relay();

        assertThat(Effects.all()).containsExactly("acme:paid", "acme:anvil");
    }

    @Test
    void aParkedCopyKeepsItsDerivedTenant() {
        outbox.expectFailure(IllegalStateException.class);
        TenantShop.POISON.add("acme:first");
        outbox.receive(
                message("parking", "paid", "first").header("customer", "A").build());
        outbox.receive(
                message("parking", "paid", "second").header("customer", "A").build());
        outbox.receive(
                message("parking", "paid", "other").header("customer", "G").build());
        assertThat(Effects.all()).containsExactly("globex:other");
        assertThat(outbox.forTenant("acme").parked()).hasSize(2);

        TenantShop.POISON.clear();
        TenantShop.CUSTOMERS.clear();
        outbox.relay();

        assertThat(Effects.all()).containsExactly("globex:other", "acme:first", "acme:second");
    }
}
