package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.GlassFishEmbedded;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.Loopback;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** GlassFish drops the managed threads of an application that it regards as disabled. */
class GlassFishThreadsIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void consumingGoesOnAfterEnableAndWithheldThreadsAreReported() throws Exception {
        try (Postgres postgres = Postgres.start()) {
            Path war = war();
            GlassFishEmbedded glassFish = GlassFishEmbedded.in(directory)
                    .library(postgres.product().driverJar())
                    .jdbcResource(JdbcResource.of("jdbc/shop", postgres))
                    .deploy(war);
            try (GlassFishEmbedded.Running server = glassFish.start()) {
                assertDelivers(server, "11.11");
                assertThat(Loopback.exposedPorts()).isEmpty();

                server.run("disable", "shop");
                server.run("enable", "shop");
                assertDelivers(server, "22.22");

                server.run("deploy", "--name=shop:2", "--contextroot=shop", war.toString());
                await("OUTBOX-227 in " + server.log())
                        .atMost(ShopClient.TIMEOUT)
                        .until(() -> server.logText().contains("OUTBOX-227"));

                server.run("undeploy", "shop:*");
                server.run("deploy", war.toString());
                assertDelivers(server, "33.33");
            }
        }
    }

    private static void assertDelivers(AppServer server, String total) throws Exception {
        ShopClient shop = new ShopClient(server.uri().resolve("shop/api/"));
        await("the application; see " + server.log())
                .atMost(ShopClient.TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> shop.get("orders/invoices"));
        shop.post("orders", "application/x-www-form-urlencoded", "total=" + total);
        await("the invoice for " + total + "; see " + server.log())
                .atMost(ShopClient.TIMEOUT)
                .until(() -> shop.get("orders/invoices").contains(total));
    }

    private Path war() throws IOException {
        String unit = Files.readString(GettingStarted.QUICKSTART.resolve("src/main/resources/META-INF/persistence.xml"))
                .replace("<mapping-file>", "<jta-data-source>jdbc/shop</jta-data-source><mapping-file>");
        return War.copy(GettingStarted.LOCAL_WAR, directory)
                .withResource("META-INF/persistence.xml", unit)
                .path();
    }
}
