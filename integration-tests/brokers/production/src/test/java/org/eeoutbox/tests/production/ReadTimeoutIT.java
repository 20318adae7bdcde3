package org.eeoutbox.tests.production;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.production.Shop.eventually;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.TcpProxy;
import org.eeoutbox.tests.production.app.Billing;
import org.eeoutbox.tests.production.app.Orders;
import org.eeoutbox.tests.production.app.Reports;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The connection of a channel's only worker goes silent while the application runs a long query. */
class ReadTimeoutIT {

    private static final String CONFIG = "outbox.schema=create\noutbox.relay.workers=1";

    private final AtomicBoolean losesNextSettlement = new AtomicBoolean();
    private final CompletableFuture<Void> finished = new CompletableFuture<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void withTheUrlOfTheProductionPage() throws Exception {
        String url = Docs.block("guide/08-production.md", "Connect the application", "text")
                .strip();
        verify("&" + url.substring(url.indexOf('?') + 1));
    }

    @Test
    void withoutAConfiguredTimeout() throws Exception {
        verify("");
    }

    private void verify(String parameters) throws Exception {
        try (Postgres postgres = Postgres.builder().fsync(false).start();
                TcpProxy network = new TcpProxy(postgres.port(), this::tap);
                PayaraMicro server = ShopWar.payara(directory).start()) {
            Shop shop = Shop.create(postgres, "shop");
            // Without named statements, the tap sees the text of each.
            String url = "jdbc:postgresql://127.0.0.1:" + network.port() + "/shop?prepareThreshold=0" + parameters;
            server.deploy(new ShopWar("shop", url, CONFIG, List.of(Orders.class, Billing.class, Reports.class))
                    .forPayara(directory));
            URI application = server.uri().resolve("shop/");
            assertThat(Shop.change(application, 3)).isEqualTo(204);
            shop.awaitEffects();

            losesNextSettlement.set(true);
            assertThat(Shop.change(application, 3)).isEqualTo(204);
            eventually().untilFalse(losesNextSettlement);

            assertThat(Shop.report(application)).isEqualTo("complete");
            assertThat(Shop.change(application, 3)).isEqualTo(204);
            shop.awaitEffects();
            assertThat(Shop.read(server.log())).contains("OUTBOX-220", "SQLState 08006");
        } finally {
            finished.complete(null);
        }
    }

    private TcpProxy.Tap tap() {
        AtomicBoolean silent = new AtomicBoolean();
        return (fromClient, data, length) -> {
            if (new String(data, 0, length, ISO_8859_1).matches("(?s).*INSERT INTO \\S*outbox_published.*")
                    && losesNextSettlement.getAndSet(false)) {
                silent.set(true);
            }
            if (silent.get()) {
                finished.join();
            }
        };
    }
}
