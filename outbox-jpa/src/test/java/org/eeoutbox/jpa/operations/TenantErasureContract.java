package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.store.state.ScheduledEvents;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The erasure of a whole tenant, with the production roles, on every database. */
abstract class TenantErasureContract extends TenantContract {

    private static final String PAST = "2020-01-01T00:00:00Z";

    private static final int KEYS_PER_SCAN = 5_000;
    private static final int ROWS_PER_TRANSACTION = 1_000;

    /** What {@link #fill} stores. */
    private static final Map<String, Long> FILLED = Map.of(
            "outbox_event", 2L,
            "outbox_waiting", 2L,
            "outbox_quarantine", 1L,
            "outbox_blocked", 1L,
            "outbox_published", 1L,
            "outbox_aggregate", 2L,
            "outbox_inbox_sequence", 1L,
            "outbox_audit", 1L);

    @Test
    void aTenantIsErasedFromAllTablesAndNoOtherIs() throws SQLException {
        List<String> names = List.of(
                "acme",
                "acm_",
                "a%",
                "%",
                "acm",
                "Acme",
                "acme ",
                "acme/eu",
                "acme%2Feu",
                "a\\",
                "a!",
                "é",
                "e",
                "'\"😀");
        for (String name : names) {
            fill(name);
        }
        tables.pending(Event.of("acme", 1));

        for (String name : names) {
            List<String> before = rows();
            Erasure preview = eraser.eraseTenant(name, WHY.asDryRun());
            assertThat(rows()).isEqualTo(before);

            Erasure erasure = eraser.eraseTenant(name, WHY);

            assertThat(erasure.done()).as(erasure.explanation()).isTrue();
            assertThat(erasure.rows()).as(name).isEqualTo(FILLED);
            assertThat(erasure).isEqualTo(preview);
            String own = " " + QualifiedId.prefix(name) + "😀";
            assertThat(rows())
                    .filteredOn(row -> !row.contains("[erased]") && !row.contains("erase-tenant"))
                    .as(name)
                    .isEqualTo(before.stream()
                            .filter(row -> !row.contains(own))
                            .filter(row -> !row.contains("[erased]") && !row.contains("erase-tenant"))
                            .toList());
        }
        assertThat(deliver("orders"))
                .map(event -> event.message().aggregateId())
                .containsExactly("acme");
    }

    @Test
    void theAuditNamesTheErasedTenantButNoneOfItsAggregates() throws SQLException {
        fill("acme");

        eraser.eraseTenant("acme", Intent.because("OPS-17"));

        assertThat(tables.rows("SELECT actor, reason, detail FROM outbox_audit WHERE action = 'erase-tenant'"))
                .hasSize(2)
                .anyMatch(entry -> entry.startsWith("alice OPS-17 Tenant 'acme'. The tenant is erased.")
                        && entry.contains("outbox_waiting=2"));
        assertThat(tables.rows("SELECT aggregateid, reason FROM outbox_audit WHERE action = 'release'"))
                .containsExactly("[erased] for [erased]");
    }

    @Test
    void theInboxKeepsAnErasedTenantsKeys() throws SQLException {
        tables.execute("DELETE FROM outbox_inbox");
        tables.execute("INSERT INTO outbox_inbox (consumer, event_id) VALUES ('billing', 'acme/@1')");
        inboxSequence("billing", "keyed by tenant", "", "acme/1");
        inboxSequence("billing", "keyed by source", "", "acme/1");
        inboxSequence("", "shop", "inbox", "acme/1");
        inboxSequence("billing", "/legacy", "", "acme/1");

        assertThat(eraser.eraseTenant("acme", WHY).rows()).isEqualTo(Map.of("outbox_inbox_sequence", 1L));

        assertThat(tables.rows("SELECT event_id FROM outbox_inbox")).containsExactly("acme/@1");
        assertThat(tables.rows("SELECT source FROM outbox_inbox_sequence"))
                .containsExactlyInAnyOrder("keyed by tenant", "keyed by source", "shop");
    }

    @Test
    @Tag("smoke")
    void aLargeTenantIsErasedInShortTransactions() throws SQLException {
        tables.blocked("acme/long", 2_500);
        tables.execute("INSERT INTO outbox_published (channel, shard, position, id, aggregatetype, aggregateid, type,"
                + " schema_version, content_type, occurred_at, published_at) SELECT channel, shard, position, id,"
                + " aggregatetype, aggregateid, type, 1, content_type, occurred_at, " + tables.time(PAST)
                + " FROM outbox_waiting");
        tables.execute("INSERT INTO outbox_aggregate (channel, aggregatetype, aggregateid, last_sequence) VALUES "
                + IntStream.rangeClosed(0, KEYS_PER_SCAN)
                        .mapToObj(id -> "('orders', 'order', 'acme/" + id + "', 1)")
                        .collect(Collectors.joining(",")));
        Executable failure = () -> {
            throw new SQLException("Connection lost", "08006");
        };
        OutboxOperations interrupted = erasing("AND position BETWEEN", () -> {}, failure);

        assertThatThrownBy(() -> interrupted.eraseTenant("acme", WHY))
                .isInstanceOf(OutboxStoreException.class)
                .hasMessageContaining("incomplete");
        Erasure rest = eraser.eraseTenant("acme", WHY);

        assertThat(rest.done()).isTrue();
        assertThat(rest.rows()).isEqualTo(Map.of("outbox_published", 2_499L - ROWS_PER_TRANSACTION));
        assertThat(rows()).noneMatch(row -> row.contains("acme/"));
    }

    @Test
    @Tag("guard")
    void aggregatesThatShareAStatementStayBlockedIfTheirErasureIsInterrupted() throws SQLException {
        tables.pending(Event.of("acme/1", 1));
        tables.pending(Event.of("acme/2", 1));
        Event other = tables.pending(Event.of("globex/1", 1));
        // The aggregates were counted as small, but one step no longer erases them.
        Executable growth = () -> tables.blocked("acme/1", ROWS_PER_TRANSACTION + 10);
        Executable failure = () -> {
            throw new SQLException("Connection lost", "08006");
        };
        OutboxOperations interrupted = erasing("SELECT aggregateid, event_id FROM", growth, failure);

        assertThatThrownBy(() -> interrupted.eraseTenant("acme", WHY)).hasMessageContaining("incomplete");

        assertThat(tables.rows("SELECT aggregateid FROM outbox_blocked")).containsExactlyInAnyOrder("acme/1", "acme/2");
        assertThat(deliver("orders")).map(OutboxEvent::id).containsExactly(other.id());
        assertThat(eraser.eraseTenant("acme", WHY).done()).isTrue();
        assertThat(rows()).noneMatch(row -> row.contains("acme/"));
    }

    @Test
    void aTenantThatStillFiresIsNotReportedAsErased() throws SQLException {
        fill("acme");
        OutboxOperations racing = erasing("e.last_sequence FROM", () -> tables.pending(Event.of("acme/😀1", 2)));

        Erasure erasure = racing.eraseTenant("acme", WHY);

        assertThat(erasure.done()).isFalse();
        assertThat(erasure.explanation()).contains("new rows meanwhile");
        assertThat(tables.rows("SELECT aggregateid FROM outbox_aggregate")).containsExactly("acme/😀1");
        assertThat(eraser.eraseTenant("acme", WHY).done()).isTrue();
    }

    @Test
    void aTenantsCopyBehindAnEventWithoutATenantIsErasedOnceItIsDelivered() throws SQLException {
        tables.published(Event.of("acme/1", 1), PAST);
        UUID own = copy("acme", "42");
        UUID other = copy("Acme", "42");

        Erasure first = eraser.eraseTenant("acme", WHY);
        assertThat(first.done()).isFalse();
        assertThat(first.explanation()).contains(own.toString()).doesNotContain(other.toString());
        assertThat(deliver(BILLING)).map(OutboxEvent::id).containsExactly(own, other);

        assertThat(eraser.eraseTenant("acme", WHY).done()).isTrue();
        assertThat(tables.rows("SELECT id FROM outbox_published")).containsExactly(other.toString());
    }

    @Test
    @Tag("guard")
    void anotherTenantsCopyWhoseIdLooksLikeTheTenantsIsNotErased() throws SQLException {
        UUID other = copy("globex", "acme/42");

        Erasure erasure = eraser.eraseTenant("acme", WHY);

        assertThat(erasure.done()).isFalse();
        assertThat(erasure.explanation()).contains("Nothing was erased", other.toString());
        assertThat(deliver(BILLING)).map(OutboxEvent::id).containsExactly(other);
    }

    @Test
    void aCopyIsFoundAlthoughItsChannelsNameHasLostTheSeparator() throws SQLException {
        String channel = Parking.channel("c".repeat(91), "billing-service");
        assertThat(channel).doesNotContain("@");
        relay().open(Set.of(channel));
        tables.published(Event.of("acme/1", 1), PAST);
        UUID own = copy(channel, "acme", "42");
        UUID other = copy(channel, "globex", "initech/42");

        Erasure first = eraser.eraseTenant("acme", WHY);

        assertThat(first.done()).as(first.explanation()).isFalse();
        assertThat(first.explanation()).contains(own.toString());
        assertThat(eraser.eraseTenant("initech", WHY).explanation()).contains("Nothing was erased", other.toString());
        assertThat(deliver(channel)).map(OutboxEvent::id).containsExactlyInAnyOrder(own, other);
        assertThat(eraser.eraseTenant("acme", WHY).done()).isTrue();
        assertThat(tables.rows("SELECT id FROM outbox_published")).containsExactly(other.toString());
    }

    @Test
    void anEventIsNoCopyBecauseItsChannelEndsLikeAShortenedName() throws SQLException {
        tables.published(Event.of("acme/1", 1), PAST);
        UUID ordinary = copy("orders~12345678", "acme", "42");

        assertThat(eraser.eraseTenant("acme", WHY).done()).isTrue();

        assertThat(tables.rows("SELECT id FROM outbox_event")).containsExactly(ordinary.toString());
    }

    @Test
    @Tag("guard")
    void aWrongNameErasesNothing() throws SQLException {
        fill("acme");

        assertThat(eraser.eraseTenant("ACME", WHY))
                .isEqualTo(new Erasure(
                        false, "No table has rows of this tenant. Check its name and its store.", Map.of()));
        assertThatThrownBy(() -> eraser.eraseTenant("", WHY)).isInstanceOf(OutboxOperationException.class);
        assertThat(eraser.eraseTenant("acme", WHY.asDryRun()).rows()).isEqualTo(FILLED);
    }

    @Test
    void anOperatorWithoutTheEraserRoleErasesNoTenant() throws SQLException {
        assumeThat(asEraser()).as("H2 has no roles").isNotSameAs(owner());
        fill("acme");
        List<String> before = rows();

        assertThatThrownBy(() -> operations.eraseTenant("acme", WHY)).hasMessageContaining("outbox_eraser");
        assertThat(rows()).isEqualTo(before);
    }

    /** Runs one action before each of the first statements that contain a text. */
    private OutboxOperations erasing(String text, Executable... actions) {
        return new OperationsDatabase(BeforeStatement.each(asEraser(), text, List.of(actions)), schema).as("alice");
    }

    private void fill(String tenant) throws SQLException {
        String prefix = QualifiedId.prefix(tenant) + "😀";
        tables.pending(Event.of(prefix + 1, 1));
        tables.update(
                "INSERT INTO outbox_aggregate (channel, aggregatetype, aggregateid, last_sequence)"
                        + " VALUES ('orders', 'order', ?, 1)",
                prefix + 1);
        tables.block(tables.quarantined(Event.of(prefix + 2, 1), "x", "x"), 0, true);
        tables.blocked(Event.of(prefix + 2, 2));
        Event scheduled =
                tables.retry(Event.unordered(prefix + 3).in(ScheduledEvents.SHARD), "2999-01-01T00:00:00Z", 0);
        tables.update("UPDATE outbox_waiting SET reason = 'scheduled' WHERE id = ?", scheduled.id());
        tables.published(Event.of(prefix + 4, 1), PAST);
        copy(tenant, prefix + 5);
        inboxSequence("billing", "/shop", "order", prefix + 6);
        operations.release(new AggregateKey("orders", "order", prefix + 7), Intent.because("for 😀7"));
    }

    private UUID copy(String tenant, String storedId) {
        return copy(BILLING, tenant, storedId);
    }

    private UUID copy(String channel, String tenant, String storedId) {
        UUID id = UUID.randomUUID();
        Optional<?> parked = parking.park(
                id,
                message(channel, storedId, id.toString())
                        .header("ce.outboxtenant", tenant)
                        .build(),
                true,
                null);
        assertThat(parked).isPresent();
        return id;
    }

    private void inboxSequence(String consumer, String source, String type, String id) throws SQLException {
        tables.update(
                "INSERT INTO outbox_inbox_sequence (consumer, source, aggregatetype, aggregateid, last_sequence, seen_on)"
                        + " VALUES (?, ?, ?, ?, 1, CURRENT_DATE)",
                consumer,
                source,
                type,
                id);
    }

    /** All rows but those of the shards, which count the changes of blocks. */
    private List<String> rows() throws SQLException {
        List<String> rows = new ArrayList<>(tables.everything());
        rows.removeIf(row -> row.startsWith("outbox_shard"));
        rows.addAll(tables.rows("SELECT * FROM outbox_aggregate"));
        rows.addAll(tables.rows("SELECT * FROM outbox_inbox_sequence"));
        rows.sort(null);
        return rows;
    }
}
