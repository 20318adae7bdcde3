package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.OutboxRoleRequiredException;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.AggregateView;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which database and which tenant the beans reach. */
class StoreAccessTest {

    private static final Intent WHY = Intent.because("ticket 7");
    private static final EventCriteria QUARANTINED = EventCriteria.in(EventState.QUARANTINED);

    private final TenantBeans beans = new TenantBeans();
    private final OutboxOperations operations = beans.operations;
    private OutboxTables shared;
    private OutboxTables acme;

    @BeforeEach
    void fillTwoStores() throws SQLException {
        shared = store("default", "42", "small/42");
        acme = store("acme", "acme/2026/17", "acme/42");
    }

    private OutboxTables store(String name, String... aggregates) throws SQLException {
        JdbcDataSource source = new JdbcDataSource();
        source.setURL("jdbc:h2:mem:access-" + name + ";DB_CLOSE_DELAY=-1");
        OutboxTables tables = new OutboxTables(source);
        for (String id : aggregates) {
            tables.quarantined(Event.of(id, 1), "x", "x");
        }
        beans.databases.put(
                name, new OperationsDatabase(source, new Schema(source, Schema.Mode.VALIDATE, TableNames.DEFAULT)));
        return tables;
    }

    @Test
    void criteriaAndKeysLeadToTheirTenantsStore() throws SQLException {
        beans.tenant = Optional.of("small");
        AggregateKey key = AggregateKey.ofTenant("acme", "orders", "order", "42");

        assertThat(beans.inspection.timeline(key, 10, Optional.empty()).events().items())
                .hasSize(1);
        beans.tenant = Optional.empty();
        assertThat(operations.erase(key, true, WHY).done()).isTrue();
        assertThat(left(acme)).containsExactly("acme/2026/17");
        beans.tenant = Optional.of("small");
        operations.republish(QUARANTINED.tenant("acme"), WHY, step -> {});

        assertThat(acme.rows("SELECT aggregateid FROM outbox_waiting")).containsExactly("acme/2026/17");
        assertThat(beans.polled).containsOnly("acme");
        assertThat(left(shared)).containsExactly("42", "small/42");
        assertThat(shared.rows("SELECT id FROM outbox_audit")).isEmpty();
    }

    @Test
    void aViewerFindsAnAggregateInItsTenantsStore() {
        beans.roles = Set.of("viewer");
        beans.retired = Set.of("acme");
        beans.tenant = Optional.of("small");
        OutboxInspection inspection = beans.inspection;
        AggregateRef ofAcme = AggregateRef.ofTenant("acme", "order", "42");

        assertThat(inspection.search("42", Optional.of("acme")).aggregates()).containsExactly(ofAcme);
        assertThat(inspection.search("acme/42", Optional.empty()).aggregates()).hasSize(1);
        assertThat(inspection.search("42", Optional.empty()).aggregates())
                .containsExactly(AggregateRef.ofTenant("small", "order", "42"));
        assertThat(inspection.store("default").search("42", Optional.of("acme")).aggregates())
                .isEmpty();
        assertThat(inspection.aggregate(ofAcme, 10).events()).hasSize(1);
        assertThat(inspection.aggregate(ofAcme, 10).notes())
                .singleElement()
                .asString()
                .contains("retired");
        AggregateView current = inspection.aggregate(AggregateRef.of("order", "42"), 10);
        assertThat(current.events())
                .extracting(event -> event.stored().orElseThrow().aggregate().id())
                .containsExactly("small/42");
        assertThat(current.notes()).isEmpty();

        beans.roles = Set.of();
        assertThat(catchThrowable(() -> inspection.aggregate(ofAcme, 10)))
                .isInstanceOf(OutboxRoleRequiredException.class);
        assertThat(catchThrowable(() -> inspection.search("42", Optional.empty())))
                .isInstanceOf(OutboxRoleRequiredException.class);
    }

    @Test
    void aTenantIsErasedInItsOwnStoreAndInTheDefaultOne() throws SQLException {
        shared.quarantined(Event.of("acme/7", 1), "x", "x");
        beans.tenant = Optional.of("small");

        Erasure erasure = operations.eraseTenant("acme", WHY);

        assertThat(erasure.done()).isTrue();
        assertThat(erasure.rows()).isEqualTo(Map.of("outbox_quarantine", 3L));
        assertThat(left(acme)).isEmpty();
        assertThat(left(shared)).containsExactly("42", "small/42");
        assertThat(operations.eraseTenant("acme", WHY).explanation()).contains("Searched: acme, default");

        assertThat(operations.eraseTenant("small", WHY).done()).isTrue();
        assertThat(left(shared)).containsExactly("42");
    }

    @Test
    void aTenantWithoutAStoreIsErasedInAChosenOneByAnOperator() throws SQLException {
        acme.quarantined(Event.of("gone/7", 1), "x", "x");
        shared.quarantined(Event.of("gone/7", 1), "x", "x");

        assertThat(catchThrowable(() -> operations.eraseTenant("gone", WHY))).hasMessageContaining("choose it by name");
        assertThat(operations.store("acme").eraseTenant("gone", WHY).done()).isTrue();
        beans.roles = Set.of("viewer");
        assertThat(catchThrowable(() -> operations.store("default").eraseTenant("gone", WHY)))
                .isInstanceOf(OutboxRoleRequiredException.class);

        assertThat(left(acme)).containsExactly("acme/2026/17", "acme/42");
        assertThat(left(shared)).containsExactly("42", "gone/7", "small/42");
    }

    @Test
    void aPlainKeyMeansTheCurrentTenantsAggregate() throws SQLException {
        beans.tenant = Optional.of("acme");
        operations.erase(order("2026/17"), true, WHY);
        beans.tenant = Optional.of("small");
        operations.erase(order("42"), true, WHY);

        assertThat(left(acme)).containsExactly("acme/42");
        assertThat(left(shared)).containsExactly("42");
    }

    @Test
    void anIdThatOneTenantSuppliesCannotEraseAnothersAggregate() throws SQLException {
        beans.tenant = Optional.of("small");

        Throwable refusal = catchThrowable(() -> operations.erase(order("acme/42"), true, WHY));

        assertThat(left(acme)).contains("acme/42");
        assertThat(refusal).isInstanceOf(OutboxOperationException.class).hasMessageContaining("choose its store");
    }

    @Test
    void anIdWithTheCurrentTenantsOwnPrefixIsRefusedIfBothReadingsExist() throws SQLException {
        shared.quarantined(Event.of("small/small/42", 1), "x", "x");
        beans.tenant = Optional.of("small");

        Throwable refusal = catchThrowable(() -> operations.erase(order("small/42"), true, WHY));

        assertThat(left(shared)).contains("small/42", "small/small/42");
        assertThat(refusal).isInstanceOf(OutboxOperationException.class);
    }

    @Test
    void aKeyThatCanMeanTwoTenantsAggregatesChangesNeither() throws SQLException {
        shared.quarantined(Event.of("small/acme/42", 1), "x", "x");
        beans.tenant = Optional.of("small");

        Throwable refusal = catchThrowable(() -> operations.erase(order("acme/42"), true, WHY));

        assertThat(left(acme)).contains("acme/42");
        assertThat(left(shared)).contains("small/acme/42");
        assertThat(refusal).isInstanceOf(OutboxOperationException.class).hasMessageContaining("AggregateKey.ofTenant");
        assertThatThrownBy(() -> operations.release(order("acme/42"), WHY)).hasMessage(refusal.getMessage());

        operations.store("acme").erase(order("acme/42"), true, WHY);
        operations.erase(AggregateKey.ofTenant("small", "orders", "order", "acme/42"), true, WHY);

        assertThat(left(acme)).containsExactly("acme/2026/17");
        assertThat(left(shared)).containsExactly("42", "small/42");
    }

    @Test
    void aChosenStoreIgnoresTheCurrentTenant() throws SQLException {
        beans.tenant = Optional.of("small");

        operations.store("default").erase(order("42"), true, WHY);
        operations.store("acme").pause("orders", WHY);

        assertThat(left(shared)).containsExactly("small/42");
        assertThat(acme.rows("SELECT actor, action FROM outbox_audit")).containsExactly("operator pause");
        assertThat(shared.rows("SELECT channel FROM outbox_channel WHERE paused_since IS NOT NULL"))
                .isEmpty();
    }

    @Test
    void aChosenStoreChecksTheRolesAtEachCall() throws SQLException {
        OutboxOperations chosen = operations.store("acme");
        OutboxInspection inspection = beans.inspection.store("acme");
        beans.roles = Set.of("viewer");
        var event = chosen.find(QUARANTINED, 10, Optional.empty()).events().get(0);

        assertThatThrownBy(() -> chosen.discard(event.id(), WHY)).isInstanceOf(OutboxRoleRequiredException.class);
        assertThatThrownBy(() -> chosen.content(event.id())).isInstanceOf(OutboxRoleRequiredException.class);
        assertThatThrownBy(() -> inspection.reveal(event.id(), "why")).isInstanceOf(OutboxRoleRequiredException.class);
        beans.roles = Set.of();
        assertThatThrownBy(inspection::overview).isInstanceOf(OutboxRoleRequiredException.class);
        assertThatThrownBy(operations::stores).isInstanceOf(OutboxRoleRequiredException.class);
        assertThatThrownBy(() -> operations.store("other")).isInstanceOf(OutboxRoleRequiredException.class);
        assertThat(left(acme)).hasSize(2);
    }

    @Test
    void anUnknownOrRemovedStoreIsNamed() {
        assertThat(operations.stores()).containsExactly("default", "acme");
        assertThat(operations.storeOf("small")).isEqualTo("default");
        assertThatThrownBy(() -> operations.store("Acme"))
                .isInstanceOf(OutboxOperationException.class)
                .hasMessage("Unknown store 'Acme'. Known stores: default, acme.");
        OutboxOperations chosen = operations.store("acme");

        beans.databases.remove("acme");

        assertThatThrownBy(() -> chosen.pause("orders", WHY)).hasMessageStartingWith("Unknown store 'acme'");
        assertThatThrownBy(() -> operations.discard(QUARANTINED.tenant("acme"), WHY, step -> {}))
                .isInstanceOf(OutboxOperationException.class);
    }

    private static AggregateKey order(String id) {
        return new AggregateKey("orders", "order", id);
    }

    private static List<String> left(OutboxTables store) throws SQLException {
        return store.rows("SELECT aggregateid FROM outbox_quarantine ORDER BY aggregateid");
    }
}
