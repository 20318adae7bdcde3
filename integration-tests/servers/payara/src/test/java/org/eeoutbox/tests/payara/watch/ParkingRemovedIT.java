package org.eeoutbox.tests.payara.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.eeoutbox.tests.payara.Deployments;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** An application is deployed with {@code on-failure=retry}, on tables in which it has left quarantined copies. */
@NullMarked
class ParkingRemovedIT {

    @Test
    void theCopiesAreLoggedAndKeepTheirGauge() throws SQLException {
        String source = Server.current().dataSource();
        WebArchive war = new TestWar()
                .outbox()
                .classes(TwoConsumers.class)
                .unit(source)
                .config("outbox.consumer.on-failure", "retry")
                .build();
        try (Postgres postgres = Postgres.builder().fsync(false).start()) {
            quarantineSevenCopies(postgres);
            try (Deployments server = Deployments.start(Map.of("shop", war), JdbcResource.of(source, postgres))) {
                assertThat(server.get("metrics?scope=application"))
                        .containsPattern("outbox_quarantine[{].*\"orders\".*[}] 0")
                        .containsPattern("outbox_quarantine[{].*\"orders@billing\".*[}] 7")
                        .doesNotContain("orders@shipping");
                assertThat(server.log()).containsPattern("OUTBOX-354 The channel 'orders' .*'billing'");
            }
        }
    }

    private static void quarantineSevenCopies(Postgres postgres) throws SQLException {
        Schema schema = new Schema(postgres.dataSource(), Schema.Mode.CREATE, TableNames.DEFAULT);
        new JdbcOutboxStore(postgres.dataSource(), schema, 8, true).open(Set.of("orders", "orders@billing"));
        try (Connection connection = postgres.dataSource().getConnection()) {
            Sql.verbatim(connection)
                    .execute(
                            "INSERT INTO outbox_quarantine (channel, shard, position, id, aggregatetype, aggregateid, type,"
                                    + " schema_version, content_type, occurred_at, attempts, error_kind, error, quarantined_at)"
                                    + " SELECT 'orders@billing', 0, n, gen_random_uuid(), 'order', n, 'placed', 1,"
                                    + " 'application/json', now(), 3, 'Rejected', 'no', now() FROM generate_series(1, 7) n");
        }
    }
}
