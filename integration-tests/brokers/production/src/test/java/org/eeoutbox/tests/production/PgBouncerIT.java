package org.eeoutbox.tests.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.production.Shop.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.eeoutbox.cli.Outboxctl;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PgBouncer;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.tests.production.app.Billing;
import org.eeoutbox.tests.production.app.Orders;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Everything connects through a real PgBouncer in transaction mode. */
class PgBouncerIT {

    private static final int ORDERS = 20;
    private static final int POOL_SIZE = 8;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private Postgres postgres;
    private PgBouncer pooler;
    private Shop shop;

    @BeforeEach
    void start() throws IOException, SQLException {
        postgres = Postgres.builder().fsync(false).start();
        shop = Shop.create(postgres, "shop");
        pooler = new PgBouncer(postgres, directory, Docs.block("topics/databases.md", "PgBouncer", "ini"), POOL_SIZE);
    }

    @AfterEach
    void stop() {
        if (pooler != null) {
            pooler.close();
        }
        postgres.close();
    }

    @Test
    void captureTwoRelaysTheInboxAndOutboxctl() throws Exception {
        assertThat(outboxctl("schema", "migrate")).contains("Applied version 4");
        try (PayaraMicro server = ShopWar.payara(directory).start()) {
            List<Callable<Integer>> requests = new ArrayList<>();
            for (String node : List.of("one", "two")) {
                String url = jdbcUrl() + "&ApplicationName=" + node;
                server.deploy(new ShopWar(node, url, "", List.of(Orders.class, Billing.class)).forPayara(directory));
                requests.addAll(Collections.nCopies(
                        20, () -> Shop.change(server.uri().resolve(node + "/"), ORDERS)));
            }
            ExecutorService clients = Executors.newFixedThreadPool(4);
            try {
                Collections.shuffle(requests, new Random(1));
                for (Future<Integer> response : clients.invokeAll(requests)) {
                    assertThat(response.get()).isEqualTo(204);
                }
            } finally {
                clients.shutdownNow();
            }
            shop.awaitEffects();
            assertThat(shop.column("SELECT DISTINCT node FROM effect")).contains("one", "two");

            outboxctl("pause", "orders", "--reason", "test");
            assertThat(Shop.change(server.uri().resolve("one/"), ORDERS)).isEqualTo(204);
            assertThat(outboxctl("status")).containsPattern("orders +paused +" + ORDERS);
            outboxctl("resume", "orders", "--reason", "test");
            shop.awaitEffects();

            // The inbox skips each of these, so the effects stay as they are.
            assertThat(outboxctl(
                            "replay",
                            "--channel",
                            "orders",
                            "--from",
                            "1h ago",
                            "--until",
                            "now",
                            "--reason",
                            "test",
                            "--yes"))
                    .contains(Integer.toString(shop.count("effect")));
            eventually().until(() -> shop.count("outbox_waiting") == 0);
            shop.awaitEffects();
            assertThat(Shop.read(server.log()).lines())
                    .noneMatch(line -> line.matches(".*(OUTBOX-22[02]|PSQLException).*"));
        }
        assertServerConnectionsAreUnchanged();
    }

    @Test
    void outboxctlLeavesAnotherDefaultIsolationLevelInPlace() throws Exception {
        shop.execute("ALTER DATABASE shop SET default_transaction_isolation = serializable");
        outboxctl("schema", "migrate");
        shop.execute(
                "INSERT INTO outbox_channel (channel, shards) VALUES ('orders', 1); INSERT INTO outbox_shard VALUES ('orders', 0)");
        outboxctl("pause", "orders", "--reason", "test");
        assertThat(shop.count("outbox_channel WHERE paused_since IS NOT NULL")).isOne();
        assertServerConnectionsAreUnchanged();
    }

    /** An open transaction pins a server connection, so this sees them all. PgBouncer sets the excepted ones for each client. */
    private void assertServerConnectionsAreUnchanged() throws IOException, SQLException {
        List<Connection> clients = new ArrayList<>();
        try {
            for (int i = 0; i < POOL_SIZE; i++) {
                Connection client = new Shop(jdbcUrl()).connect();
                clients.add(client);
                client.setAutoCommit(false);
                assertThat(Sql.verbatim(client).strings("""
SELECT name FROM pg_settings WHERE source = 'session'
  AND name NOT IN ('application_name', 'client_encoding', 'DateStyle', 'TimeZone', 'extra_float_digits')
  AND name NOT LIKE 'transaction%'
UNION ALL SELECT name FROM pg_prepared_statements
UNION ALL SELECT locktype FROM pg_locks WHERE locktype = 'advisory'""")).isEmpty();
            }
        } finally {
            for (Connection client : clients) {
                client.close();
            }
        }
    }

    /** The documented URL of the database "shop". */
    private String jdbcUrl() throws IOException {
        return Docs.block("topics/databases.md", "PgBouncer", "text")
                .strip()
                .replace("pgbouncer:6432", "127.0.0.1:" + pooler.port());
    }

    private String outboxctl(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Outboxctl.class.getName()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--url", "postgres://postgres:postgres@127.0.0.1:" + pooler.port() + "/shop"));
        return Command.run(directory, command);
    }
}
