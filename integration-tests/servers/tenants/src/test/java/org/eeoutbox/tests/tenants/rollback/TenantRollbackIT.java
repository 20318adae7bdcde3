package org.eeoutbox.tests.tenants.rollback;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.tenants.rollback.Installation.DATABASES;
import static org.eeoutbox.tests.tenants.rollback.Installation.SHARED;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.lab.Markdown;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the upgrade pages from release 5 back to release 3, with the released jars and local channels. The tenants
 * {@code globex} and {@code sandbox} have databases of their own, and the others share the default store. An event
 * whose note begins with "overlooked" is one for which a step was left out, to show the harm that the page names.
 */
class TenantRollbackIT {

    private static final String FROM_5 = "compatibility/upgrading/release-5.md";
    private static final String FROM_4 = "compatibility/upgrading/release-4.md";
    private static final List<String> ACTIVE = List.of("acme", "globex");

    private static final String EFFECTS = "SELECT format('%s as %s on %s', note, tenant, release) FROM effect";
    private static final String NOTE = "convert_from(payload, 'UTF8')::json ->> 'note'";
    private static final String UNPUBLISHED = ("SELECT %1$s || ' pending' FROM outbox_event"
                    + " UNION ALL SELECT %1$s || ' ' || reason FROM outbox_waiting"
                    + " UNION ALL SELECT %1$s || ' quarantined' FROM outbox_quarantine")
            .formatted(NOTE);
    private static final String MAKE_DUE = "UPDATE outbox_waiting SET available_at = now() WHERE reason = 'scheduled'";

    /** Every effect so far, in all databases, so that a lost, repeated or misplaced one fails the next check. */
    private final List<String> effects = new ArrayList<>();

    @AutoClose
    private Installation shop;

    @Test
    void eachEventTakesEffectOnceAndAsItsTenant(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws IOException, SQLException {
        shop = new Installation(directory);
        shop.sql(SHARED, "INSERT INTO tenant VALUES ('acme'), ('globex'), ('sandbox'), ('initech'), ('hooli')");
        shop.sql(SHARED, block("docs/topics/tenants.md", "CREATE FUNCTION"));
        shop.sql(SHARED, "SET app.tenant = 'acme'; INSERT INTO account (id, balance) VALUES (1, 0)");
        shop.deploy(5, SHARED);

        leaveEventsInEveryState(5);
        retireTenantsAndCopyADatabase();
        rollBackToRelease4();
        release4DeliversWhatRelease5HasLeft();
        release4DoesNotPrepareRowLevelSecurity();

        leaveEventsInEveryState(4);
        emptyTheStores();
        rollBackToRelease3();
        release4NeedsDeriveForWhatRelease3HasFired();
    }

    /** The active tenants use the same ids. Nobody knows {@code umbrella}. */
    private void leaveEventsInEveryState(int release) {
        List<String> left = new ArrayList<>(List.of("shop: umbrella-unknown retry"));
        shop.act("umbrella", "place", 42, "umbrella-unknown");
        for (String tenant : ACTIVE) {
            shop.sql(
                    storeOf(tenant),
                    "INSERT INTO failure VALUES ('%1$s-parked', false), ('%1$s-failing', false), ('%1$s-poison', true)"
                            .formatted(tenant));
            for (String note : List.of("first", "parked", "behind")) {
                shop.act(tenant, "place", 42, tenant + "-" + note);
            }
            shop.act(tenant, "ship", 42, tenant + "-failing");
            shop.act(tenant, "ship", 43, tenant + "-poison");
            shop.act(tenant, "schedule", 42, tenant + "-later");
            shop.act(tenant, "schedule", 43, tenant + "-cancelled");
            expect(tenant, release, "first");
            for (String state : List.of(
                    "parked retry",
                    "behind blocked",
                    "failing retry",
                    "poison quarantined",
                    "later scheduled",
                    "cancelled scheduled")) {
                left.add(storeOf(tenant) + ": " + tenant + "-" + state);
            }
        }
        awaitEffectsAndUnpublished(left.toArray(String[]::new));
    }

    private void retireTenantsAndCopyADatabase() {
        shop.act("initech", "schedule", 42, "initech-retired");
        shop.act("hooli", "schedule", 42, "overlooked-retired");
        shop.sql(SHARED, "UPDATE tenant SET retired = true WHERE name IN ('initech', 'hooli')");

        shop.act("sandbox", "schedule", 42, "sandbox-later");
        shop.act("globex", "schedule", 44, "overlooked-copy");
        copyScheduledEvents(SHARED, "acme/43");
        copyScheduledEvents("globex", "globex/44");
        assertThat(shop.act("globex", "cancel", 44, "")).isOne();
    }

    private void copyScheduledEvents(String original, String aggregate) {
        String inserts = "SELECT format('INSERT INTO outbox_waiting SELECT * FROM json_populate_record("
                + "NULL::outbox_waiting, %L)', row_to_json(w)) FROM outbox_waiting w"
                + " WHERE reason = 'scheduled' AND aggregateid = '" + aggregate + "'";
        shop.sql(original, inserts).forEach(insert -> shop.sql("sandbox", insert));
    }

    private void rollBackToRelease4() throws IOException {
        String tenants = block(FROM_5, "SELECT DISTINCT");
        assertThat(shop.outboxctl("sandbox", "outboxctl find --state waiting --error-kind wrong-store"))
                .doesNotContain("acme", "globex");
        assertThat(shop.sql("sandbox", tenants)).containsExactlyInAnyOrder("sandbox", "acme", "globex");
        assertThat(shop.sql("globex", tenants)).containsExactly("globex");
        assertThat(shop.sql(SHARED, tenants)).containsExactlyInAnyOrder("acme", "initech", "hooli", "umbrella");

        shop.outboxctl(SHARED, block(FROM_5, "outboxctl erase-tenant"));
        shop.outboxctl("sandbox", block("docs/topics/tenants/database.md", "outboxctl erase-tenant"));
        shop.stopAllNodes();
        shop.deploy(4, SHARED);
    }

    private void release4DeliversWhatRelease5HasLeft() {
        for (String tenant : ACTIVE) {
            assertThat(shop.act(tenant, "cancel", 43, "")).isOne();
            shop.act(tenant, "place", 42, tenant + "-next");
            expect(tenant, 4, "later", "next");
        }
        shop.everywhere(MAKE_DUE);
        resolveTheFailures();
        expect("sandbox", 4, "later");
        effects.add("shop: overlooked-retired as hooli on 4");
        effects.add("globex: overlooked-copy as globex on 4");
        awaitEffectsAndUnpublished("shop: umbrella-unknown retry");

        addUmbrella();
        shop.sql(SHARED, "DELETE FROM tenant WHERE name = 'umbrella'");
        for (String tenant : ACTIVE) {
            assertThat(shop.sql(
                            storeOf(tenant),
                            "SELECT substring(note FROM '-(.*)') FROM effect WHERE tenant = '" + tenant
                                    + "' ORDER BY number"))
                    .containsSubsequence("first", "parked", "behind", "next");
        }
    }

    private void release4DoesNotPrepareRowLevelSecurity() {
        shop.act("acme", "pay", 1, "overlooked-variable");
        shop.act("acme", "pay-and-set", 2, "acme-paid");

        expect("acme", 4, "paid");
        awaitEffectsAndUnpublished("shop: overlooked-variable retry");
        eventually()
                .untilAsserted(() -> assertThat(shop.sql(SHARED, "SELECT error FROM outbox_waiting"))
                        .anyMatch(error -> error.contains("This transaction has no tenant.")));

        shop.sql(SHARED, "ALTER TABLE account DISABLE ROW LEVEL SECURITY");
        effects.add("shop: overlooked-variable as acme on 4");
        awaitEffectsAndUnpublished();
    }

    /** Steps 2 and 3 of the page. One tenant cancels its scheduled events, and the other's are discarded. */
    private void emptyTheStores() throws IOException {
        for (String tenant : ACTIVE) {
            assertThat(shop.outboxctl(storeOf(tenant), block(FROM_4, "outboxctl scheduled")))
                    .contains(tenant + "/42", tenant + "/43", "overdue");
        }
        assertThat(shop.act("acme", "cancel", 42, "") + shop.act("acme", "cancel", 43, ""))
                .isEqualTo(2);
        for (String id : shop.sql("globex", "SELECT id FROM outbox_waiting WHERE reason = 'scheduled'")) {
            assertThat(shop.outboxctl("globex", "outboxctl show " + id + " --payload"))
                    .contains("\"note\":\"globex-");
            shop.outboxctl("globex", "outboxctl discard " + id + " --reason OPS-17 --yes");
        }
        resolveTheFailures();
        awaitEffectsAndUnpublished("shop: umbrella-unknown retry");
        assertThat(shop.everywhere(block(FROM_4, "SELECT id"))).hasSize(1);

        addUmbrella();
        assertThat(shop.everywhere(block(FROM_4, "SELECT id"))).isEmpty();
    }

    private void rollBackToRelease3() throws IOException {
        shop.act("acme", "schedule", 45, "overlooked-scheduled");
        shop.stopAllNodes();
        assertThat(shop.everywhere(block(FROM_4, "SELECT id"))).hasSize(1);

        shop.deploy(3, SHARED);
        assertThat(shop.act("acme", "cancel", 45, "")).isZero();
        shop.act("acme", "place", 42, "acme-new");
        shop.act("acme", "schedule", 42, "acme-again");
        shop.act("sandbox", "ship", 46, "overlooked-database");
        shop.deploy(3, "globex");
        shop.act("globex", "place", 42, "globex-new");
        shop.act("globex", "schedule", 42, "globex-again");
        shop.everywhere(MAKE_DUE);

        effects.add("shop: overlooked-scheduled as nobody on 3");
        for (String tenant : ACTIVE) {
            effects.add("%s: %s-new as nobody on 3".formatted(storeOf(tenant), tenant));
            effects.add("%s: %s-again as nobody on 3".formatted(storeOf(tenant), tenant));
        }
        awaitEffectsAndUnpublished("sandbox: overlooked-database pending");
        assertThat(shop.sql(SHARED, "SELECT subject FROM effect WHERE release = 3"))
                .containsExactlyInAnyOrder("acme/45", "42", "42");
    }

    private void release4NeedsDeriveForWhatRelease3HasFired() throws IOException {
        shop.stopAllNodes();
        shop.deploy(4, SHARED);
        awaitEffectsAndUnpublished("sandbox: overlooked-database retry");

        shop.sql(SHARED, "UPDATE tenant SET derived_from = '46' WHERE name = 'sandbox'");

        effects.add("sandbox: overlooked-database as sandbox on 4");
        awaitEffectsAndUnpublished();
    }

    private void resolveTheFailures() {
        shop.everywhere("DELETE FROM failure");
        for (String tenant : ACTIVE) {
            shop.outboxctl(storeOf(tenant), "outboxctl republish --tenant " + tenant + " --reason OPS-17 --yes");
            expect(tenant, 4, "parked", "behind", "failing", "poison");
        }
    }

    private void addUmbrella() {
        shop.sql(SHARED, "INSERT INTO tenant VALUES ('umbrella')");
        expect("umbrella", 4, "unknown");
        awaitEffectsAndUnpublished();
    }

    private void expect(String tenant, int release, String... notes) {
        for (String note : notes) {
            effects.add("%s: %s-%s as %s on %d".formatted(storeOf(tenant), tenant, note, tenant, release));
        }
    }

    private void awaitEffectsAndUnpublished(String... unpublished) {
        eventually().untilAsserted(() -> {
            assertThat(shop.everywhere(UNPUBLISHED)).containsExactlyInAnyOrder(unpublished);
            assertThat(shop.everywhere(EFFECTS)).containsExactlyInAnyOrderElementsOf(effects);
        });
    }

    private static ConditionFactory eventually() {
        return Awaitility.await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(300));
    }

    private static String storeOf(String tenant) {
        return DATABASES.contains(tenant) ? tenant : SHARED;
    }

    /** The page's first code block that begins so. */
    private static String block(String page, String start) {
        return Markdown.page(page).code().stream()
                .map(String::strip)
                .filter(block -> block.startsWith(start))
                .findFirst()
                .orElseThrow();
    }
}
