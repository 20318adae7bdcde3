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
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Deployments that share the outbox's tables and a local channel, but do not know all of each other's events. */
class SharedDatabaseIT {
    private static final int REQUESTS = 500;
    private static final int CLIENTS = 16;
    private static final String UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="parcels">
                <jta-data-source>jdbc/parcels</jta-data-source>
                <mapping-file>META-INF/outbox-orm.xml</mapping-file>
              </persistence-unit>
            </persistence>
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private Postgres postgres;
    private PayaraMicro server;

    @BeforeEach
    void start() throws SQLException {
        postgres = Postgres.builder().fsync(false).start();
        try (Connection connection = postgres.dataSource().getConnection();
                Statement sql = connection.createStatement()) {
            sql.execute("CREATE TABLE effect (id bigserial, parcel text, step text)");
        }
        server = PayaraMicro.builder()
                .quickStart()
                .directory(directory)
                .library(postgres.product().driverJar())
                .jdbcResource(JdbcResource.of("jdbc/parcels", postgres))
                .autodeploy()
                .start();
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.close();
        }
        postgres.close();
    }

    @Test
    void twoApplicationsOnTheDefaultChannelEachGetAllTheirEvents() throws Exception {
        server.deploy(war("packing", "", Packing.class));
        server.deploy(war("shipping", "", Shipping.class));
        List<Callable<Void>> requests = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        for (int number = 0; number < REQUESTS; number++) {
            requests.add(request("packing", "packed", "p" + number));
            requests.add(request("shipping", "shipped", "s" + number));
            expected.addAll(List.of("p" + number + " packed", "s" + number + " shipped"));
        }

        ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
        try {
            for (Future<Void> response : clients.invokeAll(requests)) {
                response.get();
            }
        } finally {
            clients.shutdownNow();
        }

        awaitSettled();
        assertThat(column("SELECT parcel || ' ' || step FROM effect"))
                .hasSize(2 * REQUESTS)
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void anOldNodeLeavesAnEventOfANewTypeAndItsSuccessorsToANewNode() throws Exception {
        // With one shard, a relay that has reached the last event has met all before it.
        String oneShard = "outbox.shards=1\n";
        server.deploy(war("writer", oneShard + "outbox.relay=off", Packing.class, Shipping.class));
        for (String step : List.of("packed", "shipped", "packed")) {
            request("writer", step, "first").call();
        }

        server.deploy(war("old", oneShard, Packing.class));
        await().atMost(ShopClient.TIMEOUT).until(() -> !steps("first").isEmpty());
        for (String parcel : List.of("second", "third")) {
            request("old", "packed", parcel).call();
            await().atMost(ShopClient.TIMEOUT).until(() -> !steps(parcel).isEmpty());
        }
        assertThat(steps("first")).containsExactly("packed");

        server.deploy(war("new", oneShard, Packing.class, Shipping.class));
        awaitSettled();
        assertThat(steps("first")).containsExactly("packed", "shipped", "packed");
    }

    private Path war(String name, String config, Class<?>... resources) throws IOException {
        War war = War.create(directory.resolve(name + ".war"))
                .withLibrariesOf(GettingStarted.WAR, jar -> true)
                .withClass(ParcelApi.class)
                .withResource("META-INF/persistence.xml", UNIT)
                .withResource(GettingStarted.CONFIG, "outbox.schema=create\n" + config);
        for (Class<?> resource : resources) {
            war.withClass(resource);
        }
        return war.path();
    }

    private Callable<Void> request(String application, String step, String parcel) {
        return () -> {
            new ShopClient(server.uri().resolve(application + "/api/")).post(step, "text/plain", parcel);
            return null;
        };
    }

    private void awaitSettled() {
        await().atMost(ShopClient.TIMEOUT)
                .untilAsserted(() -> assertThat(
                                column("SELECT type FROM outbox_event UNION ALL SELECT type FROM outbox_waiting"))
                        .isEmpty());
    }

    private List<String> steps(String parcel) throws SQLException {
        return column("SELECT step FROM effect WHERE parcel = '" + parcel + "' ORDER BY id");
    }

    private List<String> column(String query) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = postgres.dataSource().getConnection();
                Statement sql = connection.createStatement();
                ResultSet rows = sql.executeQuery(query)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }
}
