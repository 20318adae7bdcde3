package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.operations.DiagnosedOverview.Suggestion;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.ChannelStatus.State;
import org.eeoutbox.spi.Upcaster;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What operators are told while a release raises an event's version, and after one has removed a consumer of tenants' events. */
@Tag("smoke")
class ReleaseAdviceIT extends RollingReleases {

    @Outboxed(aggregate = "order", type = "order.changed", channel = "orders", version = 2)
    public record ChangedAgain(@AggregateId String order, int step) {}

    @ApplicationScoped
    static class NewLedger implements Upcaster {
        @Incoming("orders")
        @Idempotent("ledger")
        void on(ChangedAgain event) {
            Shop.effect("ledger " + event.order() + " " + event.step());
        }

        @Override
        public String type() {
            return "order.changed";
        }

        @Override
        public int fromVersion() {
            return 1;
        }

        @Override
        public JsonObject upcast(JsonObject old) {
            return old;
        }
    }

    @ApplicationScoped
    static class TenantsWithStores extends Shop.ShopTenants {
        @Override
        public Map<String, DataSource> stores() {
            JdbcDataSource acme = new JdbcDataSource();
            acme.setURL("jdbc:h2:mem:acme;DB_CLOSE_DELAY=-1");
            return Map.of("acme", acme);
        }
    }

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }

    @Test
    void aNewerVersionWaitsForItsNodeAndNothingAdvisesADiscard() throws Exception {
        Release old = start(Ledger.class);
        Release next = deploy(ChangedAgain.class, NewLedger.class);
        next.node().report();
        next.node().stopHeartbeats();
        next.fire(ORDERS.stream().map(order -> new ChangedAgain(order, 1)).toList());

        old.node().startHeartbeats();
        Deployed.eventually(() -> database.strings("SELECT id FROM outbox_waiting WHERE error_kind = 'unknown-type'")
                        .size()
                == ORDERS.size());
        old.node().stopHeartbeats();

        assertThat(row("orders").status().reason()).contains("a node that reads version 2 of 'order.changed'");
        assertThat(row("orders").status().state()).isEqualTo(State.OK);
        assertThat(logged("OUTBOX-333")).isNotEmpty().noneMatch(line -> line.contains("discard"));
        database.execute("UPDATE outbox_waiting SET occurred_at = occurred_at - INTERVAL '2' MINUTE");
        assertThat(row("orders").status().state()).isEqualTo(State.DEGRADED);
        assertThat(paste("outboxctl status; outboxctl doctor; true"))
                .contains("version 2", "lacks the version")
                .doesNotContain("discard");

        database.execute("UPDATE outbox_waiting SET available_at = occurred_at");
        next.node().startHeartbeats();
        assertSteps("ledger", 1);
    }

    @Test
    void theStatusPointsToTheTenantsStoresBeforeAndAfterForget() throws Exception {
        settings.put("outbox.schema", "create");
        Release web = startAs("web", TenantsWithStores.class, Ledger.class);
        stop(startAs("worker", TenantsWithStores.class, Mails.class));
        web.node().report();

        assertThat(inTenantStores()).singleElement().asString().startsWith("outboxctl find");
        keepStoppedFor(31);
        assertThat(inTenantStores()).singleElement().asString().startsWith("outboxctl discard");
        assertThat(paste(row("orders@mailer").suggestions().getFirst().command().replace(" --dry-run", "")))
                .contains("tenant's own store");

        assertThat(row("orders@mailer").status().reason()).contains("The tenants' stores may have some");
        assertThat(paste(inTenantStores().getFirst() + "; true")).contains("No unpublished event matches");
    }

    private List<String> inTenantStores() {
        return row("orders@mailer").suggestions().stream()
                .filter(each -> each.when().contains("in each tenant's store"))
                .map(Suggestion::command)
                .toList();
    }
}
