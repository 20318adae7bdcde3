package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Incident.summaries;

import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.EventView;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.testing.junit.BrokerInput;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One tenant's events are no evidence for another's. */
@OutboxTest(
        beans = TenantShop.class,
        config = {
            "mp.messaging.incoming.parking.connector=smallrye-kafka",
            "mp.messaging.incoming.skipping.connector=smallrye-kafka",
            "mp.messaging.incoming.batched.connector=smallrye-kafka"
        })
@Tag("full")
class TenantAggregateViewTest {

    @Inject
    TestOutbox outbox;

    @Inject
    TenantShop.Books books;

    @Inject
    Instance<Object> beans;

    private OutboxInspection inspection;

    @BeforeEach
    void prepare() {
        TenantShop.reset();

        inspection = beans.select(OperationsDatabase.class).get().inspectAs("viewer");
    }

    @Test
    void eachTenantHasItsOwnOrder() {
        TenantShop.POISON.add("globex:globe");
        outbox.expectFailure(IllegalStateException.class);
        outbox.runAs("acme", () -> books.place("42", "anvil"));
        outbox.runAs("globex", () -> books.place("42", "globe"));
        outbox.relay();
        AggregateRef acme = AggregateRef.ofTenant("acme", "order", "42");

        assertThat(summaries(events("acme"))).containsExactly("PUBLISHED orders=PROCESSED");
        assertThat(summaries(events("globex"))).containsExactly("PUBLISHED orders=PARKED");
        assertThat(inspection.search("42", Optional.of("acme")).aggregates()).containsExactly(acme);
        assertThat(inspection.search("acme/42", Optional.of("acme")).aggregates())
                .containsExactly(acme);
        assertThat(inspection.search("acme/42", Optional.empty()).aggregates()).containsExactly(acme);
        assertThat(inspection.search("42", Optional.empty()).aggregates()).isEmpty();
        assertThat(inspection.aggregate(AggregateRef.of("order", "acme/42"), 5))
                .isEqualTo(inspection.aggregate(acme, 5));
        String parked = events("globex").get(0).id();
        assertThat(inspection.search(parked, Optional.empty()).events()).isEqualTo(events("globex"));
        assertThat(inspection.search(parked, Optional.of("acme")).events()).isEmpty();
        assertThat(inspection
                        .search(events("acme").get(0).id(), Optional.of("globex"))
                        .events())
                .isEmpty();
    }

    @Test
    void aRetiredTenantsDroppedEventsAreNotProcessed() {
        TenantShop.POISON.add("acme:parked");
        outbox.expectFailure(IllegalStateException.class);
        outbox.runAs("acme", () -> books.place("42", "parked"));
        outbox.relay();
        outbox.runAs("acme", () -> books.place("42", "late"));
        TenantShop.LEFT.add("acme");
        outbox.relay();

        assertThat(Effects.all()).isEmpty();
        assertThat(outbox.pending()).isEmpty();
        assertThat(summaries(events("acme"))).containsExactly("PUBLISHED orders=UNKNOWN", "PUBLISHED orders=UNKNOWN");
        assertThat(events("acme").get(1).consumers().get(0).explanation()).contains("retired");
    }

    @Test
    void theSameIdOfAnotherTenantIsNoEvidence() {
        TenantShop.POISON.add("globex:fee");
        BrokerInput consumers = new BrokerInput(beans);
        Map<String, String> attributes = Map.of("id", "17", "aggregatetype", "order");
        consumers.fromBroker("parking", TenantShop.foreign(attributes, Map.of("customer", "A"), "fee"));
        consumers.fromBroker("parking", TenantShop.foreign(attributes, Map.of("customer", "G"), "fee"));

        assertThat(Effects.all()).containsExactly("acme:fee");
        assertThat(summaries(events("globex"))).containsExactly("RECEIVED parking=PARKED");
        assertThat(found("/other 17", Optional.of("acme"))).containsExactly("RECEIVED parking=PROCESSED");
        assertThat(found("/other 17", Optional.of("globex"))).containsExactly("RECEIVED parking=UNKNOWN");
        assertThat(found("/other 17", Optional.empty())).containsExactly("RECEIVED parking=UNKNOWN");

        TenantShop.POISON.clear();
        outbox.relay();

        assertThat(summaries(events("globex"))).containsExactly("RECEIVED parking=PROCESSED");
    }

    private List<String> found(String text, Optional<String> tenant) {
        return summaries(inspection.search(text, tenant).events());
    }

    private List<EventView> events(String tenant) {
        return inspection
                .aggregate(AggregateRef.ofTenant(tenant, "order", "42"), 50)
                .events();
    }
}
