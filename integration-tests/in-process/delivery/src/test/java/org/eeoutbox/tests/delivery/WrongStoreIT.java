package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.TenantShop.KNOWN;
import static org.eeoutbox.tests.delivery.TenantShop.LEFT;
import static org.eeoutbox.tests.delivery.TenantShop.MOVED;
import static org.eeoutbox.tests.delivery.TenantShop.POISON;
import static org.eeoutbox.tests.delivery.TenantShop.STORES;
import static org.eeoutbox.tests.delivery.TenantShop.UNREADABLE;
import static org.eeoutbox.tests.delivery.TenantShop.paid;

import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.internal.tenant.Stores;
import org.eeoutbox.jpa.operations.OperatedStore;
import org.eeoutbox.operations.ChannelStatus;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.testing.internal.TenantDatabase;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.eeoutbox.tests.delivery.TenantShop.Books;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Listed stores that hold other stores' events, with the real relays and delivery engine. */
@OutboxTest(
        beans = TenantShop.class,
        config = {
            TenantShop.ROUTING,
            "mp.messaging.incoming.parking.connector=smallrye-kafka",
            "mp.messaging.incoming.skipping.connector=smallrye-kafka",
            "mp.messaging.incoming.batched.connector=smallrye-kafka",
            "outbox.relay.heartbeat=100ms",
            "outbox.attempts.min-delay=1ms",
            "outbox.attempts.max-delay=20ms",
            "outbox.attempts.max=1000"
        })
@Tag("smoke")
@Tag("guard")
class WrongStoreIT {

    private static final String EFFECTS = "SELECT name FROM effect ORDER BY name";
    private static final String KEPT =
            "SELECT aggregateid FROM outbox_waiting WHERE error_kind = 'wrong-store' ORDER BY aggregateid";

    @Inject
    TestOutbox outbox;

    @Inject
    Books books;

    @Inject
    Stores stores;

    @Inject
    @Any
    Instance<Object> beans;

    private final List<TenantDatabase> databases = new ArrayList<>();
    private TenantDatabase original;
    private Nodes nodes;
    private Nodes.Node node;

    @BeforeEach
    void prepare() throws SQLException {
        TenantShop.reset();
        KNOWN.addAll(List.of("acme-1", "acme-2", "sandbox"));
        nodes = new Nodes(beans);
        node = nodes.start();
        original = new TenantDatabase(TenantShop.EFFECTS);
        databases.add(original);
        list("acme", original).check();
    }

    @AfterEach
    void stop() throws SQLException {
        STORES.clear();
        nodes.close();
        for (TenantDatabase database : databases) {
            database.close();
        }
    }

    @Test
    void aCopyKeepsItsOriginalsEventsAndDeliversItsOwn() throws SQLException {
        POISON.add("acme:a1");
        List<String> acked = node.receive("parking", List.of(paid("acme", "a", 1)));
        eventually().until(() -> acked.size() == 1);
        POISON.clear();
        place("acme", "42", "anvil");
        place("acme", "42", "rocket");
        TenantDatabase sandbox = copy();

        node.serve(list("sandbox", sandbox));
        place("sandbox", "42", "toy");

        await(sandbox, KEPT, "acme/42", "acme/a");
        await(sandbox, EFFECTS, "sandbox:toy");
        assertThat(original.strings(EFFECTS)).isEmpty();
        assertThat(nodes.unavailable).isEmpty();
    }

    @Test
    void aTenantMovesWithACopyOfItsDatabase() throws SQLException {
        place("acme-1", "42", "anvil");
        place("acme-2", "42", "rocket");
        TenantDatabase next = copy();
        node.serve(list("next", next));
        await(next, KEPT, "acme-1/42", "acme-2/42");

        MOVED.put("acme-1", "next");
        node.serve(list("acme", original));
        place("acme-1", "42", "bolt");

        await(next, "SELECT name FROM effect ORDER BY id", "acme-1:anvil", "acme-1:bolt");
        await(original, EFFECTS, "acme-2:rocket");
        await(original, KEPT, "acme-1/42");
        await(next, KEPT, "acme-2/42");
        OutboxInspection inspection =
                OperatedStore.database(list("acme", original)).inspectAs("test");
        assertThat(inspection.overview().channels())
                .anyMatch(row -> row.reason().contains("erase the tenant here"));

        Erasure erasure = OperatedStore.database(list("acme", original))
                .as("test")
                .eraseTenant("acme-1", Intent.because("moved"));

        assertThat(erasure.done()).as(erasure.explanation()).isTrue();
        assertThat(inspection.overview().channels()).allMatch(row -> row.state() == ChannelStatus.State.OK);
        assertThat(original.strings("SELECT aggregateid FROM outbox_aggregate")).containsExactly("acme-2/42");
        assertThat(next.strings("SELECT aggregateid FROM outbox_aggregate")).contains("acme-1/42");
    }

    @Test
    void oneDatabaseMayBeListedUnderTwoNames() {
        place("acme", "42", "anvil");

        node.serve(list("sandbox", original));

        await(original, EFFECTS, "acme:anvil");
    }

    @Test
    void aRetiredTenantsEventsAreDroppedAlthoughItHasNoStore() {
        place("acme-1", "42", "anvil");
        place("acme-2", "42", "rocket");
        LEFT.add("acme-1");
        MOVED.put("acme-1", "none");

        node.serve(list("acme", original));

        await(original, "SELECT id FROM outbox_event UNION ALL SELECT id FROM outbox_waiting");
        assertThat(original.strings(EFFECTS)).containsExactly("acme-2:rocket");
    }

    @Test
    void eventsWaitUntilTheCatalogueNamesTheirStore() {
        place("acme-1", "42", "anvil");
        place("acme-2", "42", "rocket");
        UNREADABLE.add("acme-1");

        node.serve(list("acme", original));

        await(original, KEPT, "acme-1/42");
        await(original, EFFECTS, "acme-2:rocket");
        assertThat(original.strings("SELECT attempts FROM outbox_waiting")).containsExactly("0");
        assertThat(original.strings("SELECT error FROM outbox_waiting"))
                .singleElement()
                .asString()
                .contains("The catalogue is down.");

        UNREADABLE.clear();

        await(original, EFFECTS, "acme-1:anvil", "acme-2:rocket");
    }

    private void place(String tenant, String id, String name) {
        outbox.runAs(tenant, () -> books.place(id, name));
    }

    private TenantDatabase copy() throws SQLException {
        TenantDatabase copy = new TenantDatabase(original.strings("SCRIPT").toArray(String[]::new));
        databases.add(copy);
        return copy;
    }

    private Store list(String name, TenantDatabase database) {
        STORES.put(name, database.source());
        return stores.refresh().stream()
                .filter(store -> store.name().equals(name))
                .findAny()
                .orElseThrow();
    }

    private void await(TenantDatabase database, String query, String... rows) {
        eventually().untilAsserted(() -> {
            node.pollListed();
            assertThat(database.strings(query)).containsExactly(rows);
        });
    }
}
