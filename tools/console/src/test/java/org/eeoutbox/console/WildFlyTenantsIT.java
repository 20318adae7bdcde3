package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.WildFly;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console with the real beans, stores and relays of an application that has tenants. */
class WildFlyTenantsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @AutoClose
    private static AppServer server;

    private final Client admin = as("admin");

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        server = WildFly.in(directory)
                .reactiveMessaging()
                .cli(
                        "/subsystem=undertow/application-security-domain=other:write-attribute(name=integrated-jaspi, value=false)")
                .deploy(ShopWar.withTenants(directory))
                .start();
    }

    private static Client as(String user) {
        return new Client(server.uri().resolve("/shop/outbox-console/"), user);
    }

    @Test
    void aRepairedEventIsDeliveredAsItsTenant() {
        Client customer = as("");
        customer.send(customer.form("../payments/42?cents=-100&cents=200", Map.of()));
        JsonObject poison = await().atMost(TIMEOUT)
                .until(
                        () -> admin.get("api/events?tenant=acme&aggregateId=42")
                                .json()
                                .getJsonArray("items"),
                        items -> !items.isEmpty())
                .getJsonObject(0);
        assertThat(poison.getString("tenant")).isEqualTo("acme");

        admin.api(
                "repair",
                Map.of(
                        "id",
                        poison.getString("id"),
                        "reason",
                        "test",
                        "payload",
                        Map.of("order", "42", "cents", 100),
                        "headers",
                        Map.of()));
        admin.api("republish-all", Map.of("tenant", "acme", "reason", "test"));

        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(customer.get("../payments/42").body()).isEqualTo("[100, 200]"));
    }

    @Test
    void anActionChangesOnlyItsStoreAndTheOverviewReportsThat() {
        Map<String, String> pause = Map.of("store", "eu", "channel", "payments", "reason", "moving");
        assertThat(as("viewer").api("pause", pause).status()).isEqualTo(403);
        await().atMost(TIMEOUT).until(() -> admin.api("pause", pause).status() == 200);

        assertThat(admin.get("audit?store=eu").text()).contains("admin pause payments moving");
        assertThat(admin.get("audit").text()).doesNotContain("moving");
        assertThat(admin.get("?store=stopped").status()).isEqualTo(503);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(as("viewer").get("").text())
                        .contains("stopped is unavailable", "eu has 0 quarantined", "1 paused channels"));
    }
}
