package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands where the tenants acme and globex each have a blocked order 42. */
@Tag("smoke")
class TenantsTest {

    private static final UUID OF_ACME = new UUID(1, 1);

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
    private Sql sql;

    @BeforeEach
    void blockBothOrders() throws SQLException {
        sql = Sql.verbatim(DriverManager.getConnection(url, "sa", "secret"));
        run("schema migrate");
        sql.update("INSERT INTO outbox_channel (channel, shards) VALUES ('orders', 1)");
        sql.update("INSERT INTO outbox_shard (channel, shard) VALUES ('orders', 0)");
        block("acme", OF_ACME);
        block("globex", new UUID(2, 2));
    }

    private void block(String tenant, UUID id) throws SQLException {
        sql.update(
                "INSERT INTO outbox_quarantine (channel, shard, position, id, aggregatetype, aggregateid, type,"
                        + " schema_version, sequence, content_type, headers, occurred_at, quarantined_at, attempts, error_kind,"
                        + " error) VALUES ('orders', 0, NEXT VALUE FOR outbox_position, ?, 'order', ?, 'placed', 1, 1,"
                        + " 'text/plain', ?, NOW(), NOW(), 1, 'Broken', 'no')",
                id,
                tenant + "/42",
                "{\"outbox_extensions\":\"outboxtenant\",\"outboxtenant\":\"" + tenant + "\"}");
        sql.update(
                "INSERT INTO outbox_blocked (channel, aggregatetype, aggregateid, shard, event_id, sequence,"
                        + " previous_sequence, held, since) VALUES ('orders', 'order', ?, 0, ?, 1, 0, TRUE, NOW())",
                tenant + "/42",
                id);
    }

    @AfterEach
    void disconnect() throws SQLException {
        sql.connection().close();
    }

    @Test
    void eventsShowTheirTenant() {
        assertThat(run("find --tenant acme").out())
                .containsPattern("ID +TENANT +CHANNEL")
                .containsPattern(OF_ACME + " +acme +orders +order 42 ")
                .doesNotContain("globex");
        assertThat(run("find --tenant acme --aggregate-id 42 --output json")
                        .json()
                        .getJsonArray("events"))
                .singleElement()
                .asString()
                .contains("\"aggregateId\":\"acme/42\",\"tenant\":\"acme\"");
        assertThat(run("show " + OF_ACME).out()).contains("tenant     acme");
    }

    @Test
    void aPlainIdWithoutATenantGetsAHint() throws SQLException {
        assertThat(run("find --aggregate-id 42").err()).contains("add --tenant");
        assertThat(run("scheduled --aggregate-id 42").err()).contains("add --tenant");
        assertThat(run("find --aggregate-id 42 --tenant acme").err()).isEmpty();
        assertThat(run("find --aggregate-id acme/42").err()).isEmpty();

        sql.update("UPDATE outbox_quarantine SET aggregateid = '42', headers = NULL");
        assertThat(run("find --aggregate-id 42").err()).isEmpty();
    }

    @Test
    void aTenantIsFilterEnoughForABulkAction() throws SQLException {
        assertThat(run("discard --tenant= --reason r --yes").exitCode()).isEqualTo(2);
        assertThat(run("discard --tenant acme --reason r --yes").exitCode()).isZero();

        assertThat(ids("outbox_quarantine")).containsExactly("globex/42");
    }

    @Test
    void anAggregateIsNamedWithItsTenantOrAsItIsStored() throws SQLException {
        assertThat(run("skip --tenant acme orders order 42 " + OF_ACME + " --reason r --yes")
                        .exitCode())
                .isZero();
        assertThat(run("release orders order globex/42 --reason r").exitCode()).isZero();

        assertThat(ids("outbox_blocked WHERE NOT held")).containsExactly("acme/42");
        assertThat(ids("outbox_waiting")).containsExactly("globex/42");
    }

    @Test
    void anErasureNeedsTheTenant() throws SQLException {
        String erase = "erase orders order 42 --include-unpublished --reason r --yes";
        Answer refused = run(erase);
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.out()).contains("'acme', 'globex'");
        assertThat(run("erase --tenant acme --event " + OF_ACME + " --reason r --yes")
                        .exitCode())
                .isEqualTo(2);

        assertThat(run(erase + " --tenant acme").exitCode()).isZero();

        assertThat(ids("outbox_quarantine")).containsExactly("globex/42");
        assertThat(ids("outbox_blocked")).containsExactly("globex/42");
    }

    @Test
    void aWholeTenantIsErasedOnlyWithYes() throws SQLException {
        assertThat(run("erase-tenant acme --reason r").exitCode()).isEqualTo(1);
        assertThat(run("erase-tenant --reason r --yes").exitCode()).isEqualTo(2);
        assertThat(run("erase-tenant " + "x".repeat(65) + " --reason r --yes").exitCode())
                .isEqualTo(2);
        assertThat(run("erase-tenant acm --reason r --yes").exitCode()).isEqualTo(1);
        assertThat(run("erase-tenant acme --reason r --dry-run").out())
                .contains("Would be: The tenant is erased.", "outbox_quarantine: 1");
        assertThat(ids("outbox_quarantine")).hasSize(2);

        Answer erased = run("erase-tenant acme --reason r --yes --output json");

        assertThat(erased.exitCode()).isZero();
        assertThat(erased.json().getJsonObject("rows")).hasToString("{\"outbox_blocked\":1,\"outbox_quarantine\":1}");
        assertThat(ids("outbox_quarantine")).containsExactly("globex/42");
        assertThat(ids("outbox_blocked")).containsExactly("globex/42");
    }

    @Test
    void theOptionIdentifiesATenantWhoseEventsHaveExpired() throws SQLException {
        run("discard --all --reason for-42 --yes");

        assertThat(run("erase --tenant acme orders order 42 --reason r --yes").exitCode())
                .isZero();

        assertThat(sql.strings("SELECT aggregateid || ' ' || reason FROM outbox_audit WHERE action = 'discard'"))
                .containsExactlyInAnyOrder("[erased] for-[erased]", "globex/42 for-42");
    }

    private List<String> ids(String rows) throws SQLException {
        return sql.strings("SELECT aggregateid FROM " + rows);
    }

    private Answer run(String command) {
        return InProcess.run(
                Map.of("OUTBOX_URL", url, "OUTBOX_USER", "sa", "OUTBOX_PASSWORD", "secret"), command.split(" "));
    }
}
