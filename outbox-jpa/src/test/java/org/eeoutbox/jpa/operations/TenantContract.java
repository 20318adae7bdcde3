package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.internal.tenant.TenantNames;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Operations on tenants that share tables and aggregate ids, with the production roles, on every database. */
abstract class TenantContract extends LocalRowContract {

    private static final String TIME = "2020-01-01T00:00:00Z";
    private static final EventCriteria QUARANTINED = EventCriteria.in(EventState.QUARANTINED);
    private static final AggregateKey PLAIN = new AggregateKey("orders", "order", "42");
    private static final AggregateKey OF_ACME = AggregateKey.ofTenant("acme", "orders", "order", "42");

    @Test
    @Tag("guard")
    void theTenantFilterIsExact() throws SQLException {
        List<String> names = List.of(
                "acme",
                "Acme",
                "acme ",
                "acm",
                "acm_",
                "a%",
                "%",
                "acme/eu",
                "acme%2Feu",
                "a\\",
                "a\\_",
                "a!",
                "é",
                "e",
                "'\"<b>",
                "😀");
        Map<String, UUID> ids = new HashMap<>();
        for (String name : names) {
            ids.put(name, quarantine(name, "😀/42").id());
        }
        tables.quarantined(Event.of("acme", 1), "x", "x");

        for (String name : names) {
            assertThat(find(QUARANTINED.tenant(name))).as(name).singleElement().satisfies(event -> {
                assertThat(event.id()).isEqualTo(ids.get(name));
                assertThat(event.tenant()).contains(name);
                assertThat(event.plainAggregateId()).isEqualTo("😀/42");
            });
            assertThat(find(QUARANTINED.tenant(name).aggregateId("😀/42")))
                    .map(EventInfo::id)
                    .containsExactly(ids.get(name));
        }
    }

    @Test
    @Tag("guard")
    void bulkActionsReplaysAndSchedulesTakeOneTenant() throws SQLException {
        for (String tenant : List.of("acme", "globex", "initech")) {
            quarantine(tenant, "1");
            publish(tenant, "2");
            label("outbox_waiting", tables.retry(event(tenant, "3"), "2999-01-01T00:00:00Z", 0), tenant);
        }
        tables.execute("UPDATE outbox_waiting SET reason = 'delayed'");
        assertThat(find(EventCriteria.in(EventState.WAITING).scheduled().tenant("globex")))
                .map(event -> event.aggregate().id())
                .containsExactly("globex/3");
        tables.execute("DELETE FROM outbox_waiting");

        operations.discard(QUARANTINED.tenant("acme"), WHY, step -> {});
        operations.republish(QUARANTINED.tenant("globex"), WHY, step -> {});
        operations.replay(
                EventCriteria.in(EventState.PUBLISHED)
                        .between(Instant.EPOCH, Instant.MAX)
                        .tenant("initech"),
                WHY,
                step -> {});

        assertThat(ids("outbox_quarantine")).containsExactly("initech/1");
        assertThat(ids("outbox_waiting")).containsExactly("globex/1", "initech/2");
        assertThat(deliver("orders"))
                .map(event -> TenantNames.of(event.message()).orElseThrow())
                .containsExactlyInAnyOrder("globex", "initech");
    }

    @Test
    @Tag("guard")
    void releaseAndSkipReachOneTenant() throws SQLException {
        Event acme = quarantine("acme", "42");
        Event globex = quarantine("globex", "42");
        tables.block(acme, 0, true);
        tables.block(globex, 0, true);

        assertThat(operations.release(PLAIN, WHY).explanation()).contains("Name its tenant", "'acme', 'globex'");
        assertThat(operations.skip(OF_ACME, globex.id(), WHY).done()).isFalse();
        operations.skip(OF_ACME, acme.id(), WHY);
        operations.release(new AggregateKey("orders", "order", "globex/42"), WHY);

        assertThat(ids("outbox_quarantine")).containsExactly("acme/42");
        assertThat(ids("outbox_waiting")).containsExactly("globex/42");
        assertThat(ids("outbox_blocked WHERE held")).containsExactly("globex/42");
    }

    @Test
    @Tag("guard")
    void anErasureReachesOneTenant() throws SQLException {
        for (String tenant : List.of("acme", "Acme", "globex")) {
            publish(tenant, "42");
            operations.repair(quarantine(tenant, "42").id(), Repair.tombstone(), Intent.because("for 42"));
            parkFor(tenant, 1);
            position(tenant + "/42");
        }
        List<String> others = rowsOfOthers();

        Erasure erasure = eraser.erase(OF_ACME, true, Intent.because("42 has asked"));

        assertThat(erasure.done()).as(erasure.explanation()).isTrue();
        assertThat(tables.everything()).noneMatch(row -> row.contains("acme/42"));
        assertThat(rowsOfOthers()).isEqualTo(others);
        assertThat(ids("outbox_aggregate")).containsExactly("Acme/42", "globex/42");
        assertThat(ids("outbox_inbox_sequence")).containsExactly("Acme/42", "globex/42");
        assertThat(tables.rows("SELECT reason FROM outbox_audit WHERE aggregateid = '[erased]'"))
                .containsOnly("for [erased]", "[erased] has asked");
    }

    @Test
    void anErasureRedactsOnlyWhatMeansItsTenantsAggregate() throws SQLException {
        publish("acme", "42");
        String error = "no customer 42, see /orders/42 and id=acme/42";
        for (String tenant : List.of("acme", "globex")) {
            label("outbox_quarantine", tables.quarantined(event(tenant, "7"), "x", error), tenant);
        }
        operations.pause("orders", Intent.because("42, acme/42, Acme/42, not-acme/42, globex/42"));
        operations.release(PLAIN, WHY);

        assertThat(eraser.erase(OF_ACME, false, WHY).done()).isTrue();

        assertThat(tables.rows("SELECT aggregateid, error FROM outbox_quarantine"))
                .containsExactlyInAnyOrder(
                        "acme/7 no customer [erased], see /orders/[erased] and id=[erased]",
                        "globex/7 no customer 42, see /orders/42 and id=[erased]");
        assertThat(tables.rows("SELECT reason FROM outbox_audit WHERE action = 'pause'"))
                .containsExactly("[erased], [erased], Acme/42, not-acme/42, globex/42");
        assertThat(tables.rows("SELECT aggregateid, detail FROM outbox_audit WHERE action = 'release'"))
                .singleElement()
                .asString()
                .doesNotContain("42");
    }

    @ParameterizedTest
    @ValueSource(strings = {"history", "quarantine", "parked", "inbox"})
    void anErasureWithoutItsTenantIsRefused(String where) throws SQLException {
        publish("globex", "7");
        switch (where) {
            case "history" -> publish("acme", "42");
            case "quarantine" -> quarantine("acme", "42");
            case "parked" -> parkFor("acme", 1);
            default -> position("acme/42");
        }
        operations.pause("orders", Intent.because("for 42"));
        List<String> before = tables.everything();

        Erasure erasure = eraser.erase(PLAIN, true, WHY);

        assertThat(erasure.done()).isFalse();
        assertThat(erasure.explanation()).contains("Nothing was erased", "kept: 'acme'.");
        assertThat(tables.everything()).containsAll(before);
    }

    @Test
    void rowsFromBeforeTheTenantsAreErasedSeparately() throws SQLException {
        tables.published(Event.of("42", 1), TIME);
        position("42");
        publish("acme", "42");
        position("acme/42");
        label("outbox_quarantine", tables.quarantined(event("acme", "7"), "x", "no customer 42"), "acme");
        assertThat(eraser.erase(OF_ACME, false, WHY.asDryRun()).explanation()).contains("Rows without a tenant");

        Erasure erasure = eraser.erase(PLAIN, false, WHY);

        assertThat(erasure.done()).isFalse();
        assertThat(erasure.explanation()).contains("Only the rows without a tenant", "'acme'");
        assertThat(ids("outbox_published")).containsExactly("acme/42");
        assertThat(ids("outbox_inbox_sequence")).containsExactly("acme/42");
        assertThat(tables.rows("SELECT error FROM outbox_quarantine")).containsExactly("no customer 42");
    }

    @Test
    void withoutTenantsASlashIsPartOfTheId() throws SQLException {
        UUID slashed = tables.quarantined(Event.of("2026/42", 1), "x", "x").id();
        tables.published(Event.of("42", 1), TIME);
        tables.execute("UPDATE outbox_quarantine SET headers = 'damaged'");

        assertThat(operations.show(slashed).orElseThrow().event().tenant()).isEmpty();
        operations.repair(slashed, Repair.headers(Map.of("a", "b")), WHY);
        assertThat(headers()).isEqualTo(Map.of("a", "b"));
        assertThat(eraser.erase(PLAIN, false, WHY).done()).isTrue();

        operations.pause("orders", Intent.because("for 42"));
        eraser.erase(new AggregateKey("orders", "order", "2026/42"), true, WHY);
        assertThat(tables.rows("SELECT reason FROM outbox_audit WHERE action = 'pause'"))
                .containsExactly("for 42");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRepairKeepsTheTenant(boolean damaged) throws SQLException {
        publish("globex", "7");
        UUID id = quarantine("a/%", "42").id();
        if (damaged) {
            tables.execute("UPDATE outbox_quarantine SET headers = 'damaged'");
        }

        operations.repair(id, Repair.headers(Map.of("region", "eu", "outbox_extensions", "region")), WHY);
        operations.republish(id, WHY);

        assertThat(deliver("orders").get(0).message().extensions())
                .isEqualTo(Map.of("region", "eu", "outboxtenant", "a/%"));
    }

    @Test
    void changesOfHeadersKeepTheOthersAndTheTenant() throws SQLException {
        UUID id = quarantine("acme", "42").id();

        operations.repair(id, Repair.headers(Map.of("trace", "1")).withHeaderChanges(Map.of("region", "eu")), WHY);
        operations.repair(id, Repair.headerChanges(Map.of("plan", "gold", "trace", "", "outboxtenant", "")), WHY);
        operations.republish(id, WHY);

        assertThat(deliver("orders").get(0).message().headers())
                .containsAllEntriesOf(Map.of("region", "eu", "plan", "gold", "outboxtenant", "acme"))
                .doesNotContainKey("trace");
    }

    @Test
    void aRepairCannotNameAnotherTenant() throws SQLException {
        UUID ofAcme = label("outbox_event", tables.pending(event("acme", "42")), "acme")
                .id();
        UUID ofNone = tables.quarantined(Event.of("42", 1), "x", "x").id();
        UUID copy = parkFor("acme", 1);
        List<String> before = tables.everything();

        Map.of(ofAcme, "outboxtenant", ofNone, "outboxtenant", copy, "ce.outboxtenant")
                .forEach((id, header) -> assertThatThrownBy(
                                () -> operations.repair(id, Repair.headers(Map.of(header, "globex")), WHY))
                        .isInstanceOf(OutboxOperationException.class)
                        .hasMessageContaining(id.equals(ofNone) ? "Tenants.derive" : "keeps its tenant"));
        assertThat(tables.everything()).isEqualTo(before);
    }

    @Test
    void anErasureNamesTheCopiesThatWaitBehindAnEventWithoutATenant() throws SQLException {
        UUID tenantless = UUID.randomUUID();
        parking.park(tenantless, message(BILLING, "42", "1").build(), false, null);
        UUID ofAcme = parkUnderPlainId("acme");
        UUID ofGlobex = parkUnderPlainId("globex");
        publish("acme", "42");

        Erasure plain = eraser.erase(PLAIN, true, WHY);
        Erasure acme = eraser.erase(OF_ACME, true, WHY);

        assertThat(ids("outbox_event")).containsExactly("42", "42", "42");
        assertThat(List.of(plain, acme)).noneMatch(Erasure::done);
        assertThat(plain.explanation()).contains(ofAcme.toString(), ofGlobex.toString());
        assertThat(acme.explanation()).contains(ofAcme.toString()).doesNotContain(ofGlobex.toString());

        operations.discard(tenantless, WHY);
        operations.discard(ofAcme, WHY);
        assertThat(eraser.erase(OF_ACME, true, WHY).done()).isTrue();
        assertThat(deliver(BILLING)).extracting(OutboxEvent::id).containsExactly(ofGlobex);
    }

    @Test
    void anErasureNamesSuchACopyInTheHistory() throws SQLException {
        UUID copy = UUID.randomUUID();
        tables.update(
                "UPDATE outbox_published SET id = ?, channel = ?, headers = ? WHERE id = ?",
                copy,
                BILLING,
                Headers.toColumn(Map.of("ce.outboxtenant", "acme")),
                tables.published(Event.of("42", 1), Instant.now().toString()).id());
        parkFor("acme", 2);

        assertThat(eraser.erase(OF_ACME, true, WHY).explanation()).contains(copy.toString());

        assertThat(eraser.erase(copy, WHY).done()).isTrue();
        assertThat(eraser.erase(OF_ACME, true, WHY).done()).isTrue();
        assertThat(ids("outbox_published")).isEmpty();
    }

    private UUID parkUnderPlainId(String tenant) {
        UUID id = UUID.randomUUID();
        OutboxMessage copy = message(BILLING, "42", id.toString())
                .header("ce.outboxtenant", tenant)
                .extension("outboxtenant", tenant)
                .build();
        assertThat(parking.park(id, copy, false, null)).isPresent();
        return id;
    }

    @ParameterizedTest
    @ValueSource(strings = {"acme/42", "42", "2026/42"})
    void aRepairKeepsTheTenantOfACopyInAnyQueue(String storedId) {
        UUID id = UUID.randomUUID();
        OutboxMessage copy = message(BILLING, storedId, "1")
                .header("ce.outboxtenant", "acme")
                .extension("outboxtenant", "acme")
                .build();
        parking.park(id, copy, false, null);

        operations.repair(id, Repair.headers(Map.of("ce.outboxtenant", "")), WHY);

        OutboxMessage repaired = deliver(BILLING).get(0).message();
        assertThat(repaired.headers()).containsEntry("ce.outboxtenant", "acme");
        assertThat(TenantNames.of(repaired)).contains("acme");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDiscardedCopyExcusesItsSuccessorInItsTenant(boolean derived) throws SQLException {
        UUID poison = parkFor("acme", 2, derived);
        UUID successor = parkFor("acme", 3, derived);
        parkFor("globex", 3, derived);

        operations.discard(poison, WHY);

        assertThat(tables.rows("SELECT aggregateid, origin_sequence FROM outbox_audit"))
                .containsExactly("acme/42 2");
        settle(BILLING, events -> Outcome.NONE);
        assertThat(settle(BILLING, events -> Outcome.NONE))
                .hasSize(2)
                .filteredOn(copy -> parking.followsSkip(copy, "billing"))
                .map(OutboxEvent::id)
                .containsExactly(successor);
    }

    private UUID parkFor(String tenant, long sequence) {
        return parkFor(tenant, sequence, false);
    }

    /** The source of an event whose tenant was derived does not name it. */
    private UUID parkFor(String tenant, long sequence, boolean derived) {
        UUID id = UUID.randomUUID();
        OutboxMessage copy = message(BILLING, QualifiedId.of(tenant, "42").stored(), id.toString())
                .header("ce.subject", "42")
                .header("ce.outboxtenant", tenant)
                .header("ce.source", derived ? "/shop" : TenantNames.source("/shop", tenant))
                .header("ce.sequence", Long.toString(sequence))
                .header("ce.previoussequence", Long.toString(sequence - 1))
                .build();
        assertThat(parking.park(id, copy, true, null)).isPresent();
        return id;
    }

    private static Event event(String tenant, String id) {
        return Event.of(QualifiedId.of(tenant, id).stored(), 1);
    }

    private Event quarantine(String tenant, String id) throws SQLException {
        return label("outbox_quarantine", tables.quarantined(event(tenant, id), "x", "x"), tenant);
    }

    private void publish(String tenant, String id) throws SQLException {
        label("outbox_published", tables.published(event(tenant, id), TIME), tenant);
    }

    /** Gives a row the headers that capture gives a tenant's event. */
    private Event label(String table, Event event, String tenant) throws SQLException {
        OutboxMessage stored = QualifiedId.qualify(
                Optional.of(tenant),
                OutboxMessage.about("order", "any").type("any").build());
        tables.update(
                "UPDATE " + table + " SET headers = ? WHERE id = ?", Headers.toColumn(stored.headers()), event.id());
        return event;
    }

    private void position(String aggregateId) throws SQLException {
        tables.update(
                "INSERT INTO outbox_inbox_sequence (consumer, source, aggregatetype, aggregateid, last_sequence, seen_on)"
                        + " VALUES ('billing', '/shop', 'order', ?, 4, CURRENT_DATE)",
                aggregateId);
    }

    private List<EventInfo> find(EventCriteria criteria) {
        return operations.find(criteria, 100, Optional.empty()).events();
    }

    private List<String> ids(String rows) throws SQLException {
        return tables.rows("SELECT aggregateid FROM " + rows).stream().sorted().toList();
    }

    private Map<String, String> headers() throws SQLException {
        return Headers.fromColumn(
                tables.rows("SELECT headers FROM outbox_quarantine").get(0));
    }

    private List<String> rowsOfOthers() throws SQLException {
        return tables.everything().stream()
                .filter(row -> row.contains("Acme/42") || row.contains("globex/42"))
                .toList();
    }
}
