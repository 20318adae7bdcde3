package org.eeoutbox.tests.production;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.tests.production.app.Billing;
import org.eeoutbox.tests.production.app.Orders;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * During a failover, the database's address leads to a read-only server for a while. A session that begins then stays
 * read-only and passes the pool's validation. One server imitates that with a default for new sessions.
 */
class FailoverIT {

    private static final String CONFIG = "outbox.schema=create";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void requestsSucceedAfterAFailoverOnlyWithTheUrlOfTheProductionPage() throws Exception {
        String url = Docs.block("guide/08-production.md", "Connect the application", "text")
                .strip();
        try (Postgres postgres = Postgres.builder().fsync(false).start();
                PayaraMicro server = ShopWar.payara(directory).start()) {
            Shop advised = Shop.create(postgres, "advised");
            assertThat(statusesAfterFailover(
                            postgres, server, "advised", advised.jdbcUrl() + url.substring(url.indexOf('?'))))
                    .containsOnly(204);
            advised.awaitEffects();

            Shop plain = Shop.create(postgres, "plain");
            assertThat(statusesAfterFailover(postgres, server, "plain", plain.jdbcUrl() + "?socketTimeout=60"))
                    .contains(500);
        }
    }

    private List<Integer> statusesAfterFailover(Postgres postgres, PayaraMicro server, String name, String url)
            throws Exception {
        server.deploy(new ShopWar(name, url, CONFIG, List.of(Orders.class, Billing.class)).forPayara(directory));
        URI application = server.uri().resolve(name + "/");
        assertThat(Shop.change(application, 3)).isEqualTo(204);

        Shop administrator = new Shop(postgres.jdbcUrl());
        administrator.execute("ALTER DATABASE " + name + " SET default_transaction_read_only = on");
        Shop.eventually().until(() -> {
            administrator.column(
                    "SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE datname = '" + name + "'");
            return Shop.change(application, 3) == 500;
        });
        administrator.execute("ALTER DATABASE " + name + " RESET default_transaction_read_only");

        List<Integer> statuses = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            statuses.add(Shop.change(application, 3));
        }
        return statuses;
    }
}
