package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

@Tag("smoke")
@Tag("guard")
class LocalDeliveryKillIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    /** CI's test of Payara 6. Its fault run kills Payara 7. */
    @Test
    void onPayara6() throws Exception {
        assertEveryEffectHappensOnceAndInOrderAcrossSigkill(
                PayaraMicro.builder().version6());

        assertThat(directory.resolve("payara.log")).content().containsPattern("Payara Micro +6\\.");
    }

    @Test
    @Tag("full")
    void onPayara7() throws Exception {
        assertEveryEffectHappensOnceAndInOrderAcrossSigkill(PayaraMicro.builder());
    }

    private void assertEveryEffectHappensOnceAndInOrderAcrossSigkill(PayaraMicroBuilder payara) throws Exception {
        try (Postgres postgres = Postgres.start();
                Connection connection = postgres.dataSource().getConnection();
                Statement sql = connection.createStatement();
                PayaraMicro server = payara.quickStart()
                        .directory(directory)
                        .library(postgres.product().driverJar())
                        .jdbcResource(JdbcResource.of("jdbc/shop", postgres))
                        .deploy(war(directory), "/shop")
                        .start()) {
            sql.execute("CREATE TABLE effect (id bigserial, consumer text, account int, number int)");
            sql.execute("SELECT pg_advisory_lock(25)");
            ShopClient.of(server).post("deposits", "text/plain", "");
            await().atMost(ShopClient.TIMEOUT)
                    .until(() -> !column(sql, "SELECT pid FROM pg_locks WHERE objid = 25 AND NOT granted")
                            .isEmpty());

            server.kill();
            assertThat(column(sql, "SELECT id FROM effect"))
                    .hasSizeBetween(1, 2 * Deposits.ACCOUNTS * Deposits.EACH - 1);
            sql.execute("SELECT pg_advisory_unlock(25)");
            server.start();
            ShopClient.of(server);

            await().atMost(ShopClient.TIMEOUT)
                    .until(() -> column(sql, "SELECT id FROM outbox_event UNION ALL SELECT id FROM outbox_waiting")
                            .isEmpty());
            assertThat(column(
                            sql,
                            "SELECT string_agg(number::text, ' ' ORDER BY id) FROM effect GROUP BY consumer, account"))
                    .hasSize(2 * Deposits.ACCOUNTS)
                    .containsOnly(IntStream.rangeClosed(1, Deposits.EACH)
                            .mapToObj(Integer::toString)
                            .collect(Collectors.joining(" ")));
        }
    }

    private static Path war(Path directory) throws IOException {
        String unit = GettingStarted.files()
                .get("src/main/resources/META-INF/persistence.xml")
                .replace("<mapping-file>", "<jta-data-source>jdbc/shop</jta-data-source><mapping-file>")
                .replace("drop-and-create", "create");
        return War.copy(GettingStarted.WAR, directory)
                .withClass(Deposits.class)
                .withResource("META-INF/persistence.xml", unit)
                .path();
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
