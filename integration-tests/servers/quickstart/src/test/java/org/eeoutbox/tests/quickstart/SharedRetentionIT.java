package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Two WARs on the same tables and channel: one with long periods and an archive, one with the defaults. */
class SharedRetentionIT {
    private static final String LONG_PERIODS = "outbox.inbox.retention=90d\noutbox.retention=30d\n";

    @Test
    void neitherApplicationRemovesRowsEarlierThanTheirOwnerWould(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        Path ledger = war(directory, "ledger", LONG_PERIODS)
                .withClass(TableArchive.class)
                .path();
        Path shop = war(directory, "shop", "outbox.relay=off\n").path();
        try (Postgres postgres = Postgres.start();
                Connection connection = postgres.dataSource().getConnection();
                Statement sql = connection.createStatement()) {
            sql.execute("CREATE TABLE archive (aggregateid text)");
            try (PayaraMicro server = PayaraMicro.builder()
                    .quickStart()
                    .directory(directory)
                    .library(postgres.product().driverJar())
                    .jdbcResource(JdbcResource.of("jdbc/shop", postgres))
                    .deploy(ledger)
                    .deploy(shop)
                    .start()) {
                ShopClient.of(server);
                insertOldRows(sql);

                // Each application cleans once a minute, so the third marker goes after each has finished a run.
                for (int marker = 0; marker < 3; marker++) {
                    sql.execute("INSERT INTO outbox_inbox VALUES ('billing', 'marker', now() - interval '100 days')");
                    await().atMost(ShopClient.TIMEOUT)
                            .until(() -> !column(sql, "SELECT event_id FROM outbox_inbox")
                                    .contains("marker"));
                }

                assertThat(column(sql, "SELECT event_id FROM outbox_inbox")).containsExactly("50 days");
                assertThat(column(sql, "SELECT aggregateid FROM outbox_published"))
                        .containsExactly("20 days");
                assertThat(column(sql, "SELECT aggregateid FROM archive")).containsExactly("40 days");
                assertThat(Files.readString(server.log()))
                        .containsPattern("OUTBOX-123 .*'ledger#\\w+' .* outbox.inbox.retention=90d")
                        .doesNotContain("OUTBOX-125", "Exception while loading the app");
            }
        }
    }

    private static void insertOldRows(Statement sql) throws SQLException {
        sql.execute("INSERT INTO outbox_inbox VALUES ('billing', '50 days', now() - interval '50 days')");
        sql.execute("INSERT INTO outbox_published (channel, shard, position, id, aggregatetype, aggregateid, type,"
                + " schema_version, content_type, occurred_at, published_at) SELECT channel, 0, 1, gen_random_uuid(),"
                + " 'order', age, 'order.placed', 1, 'text/plain', now(), now() - CAST(age AS interval)"
                + " FROM outbox_channel, unnest(ARRAY['20 days', '40 days']) age WHERE channel = 'orders'");
    }

    private static War war(Path directory, String name, String config) throws IOException {
        String unit = GettingStarted.files()
                .get("src/main/resources/META-INF/persistence.xml")
                .replace("<mapping-file>", "<jta-data-source>jdbc/shop</jta-data-source><mapping-file>")
                .replace("drop-and-create", "create");
        return new War(Files.copy(GettingStarted.WAR, directory.resolve(name + ".war")))
                .withResource("META-INF/persistence.xml", unit)
                .withResource(GettingStarted.CONFIG, "outbox.schema=create\n" + config);
    }

    private static List<String> column(Statement sql, String query) throws SQLException {
        List<String> values = new ArrayList<>();
        try (ResultSet rows = sql.executeQuery(query)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }
}
