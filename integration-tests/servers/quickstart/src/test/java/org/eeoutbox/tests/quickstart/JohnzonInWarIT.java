package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import org.eeoutbox.lab.Johnzon;
import org.eeoutbox.lab.War;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** On WildFly, Johnzon's jars in a WAR replace the server's JSON providers. */
@NullMarked
class JohnzonInWarIT {

    @Test
    void theInvoiceIsStoredWithItsTotal(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        War war = War.copy(GettingStarted.LOCAL_WAR, directory);
        for (Path jar : Johnzon.jars()) {
            war.withLibrary(jar);
        }

        Server.WILDFLY.run(war.path(), directory, (server, log) -> {
            ShopClient shop = new ShopClient(server.resolve("shop/api/"));
            shop.post("orders", "application/x-www-form-urlencoded", "total=19.99");

            // The resource reads the invoices from the database. Johnzon would write the total as a string.
            String invoices = await().atMost(ShopClient.TIMEOUT)
                    .until(() -> shop.get("orders/invoices"), found -> !found.equals("[]"));
            assertThat(invoices.replace("\"", "")).isEqualTo("[{id:1,total:19.99}]");
            assertThat(log).content().doesNotContain("OUTBOX-108");
        });
    }
}
