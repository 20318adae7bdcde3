package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.WildFly;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WildFlyIT extends ServerContract {

    private AppServer server;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        server = WildFly.in(directory)
                .reactiveMessaging()
                .cli(Manual.CONSOLE.block("integrated-jaspi"))
                .deploy(ShopWar.withFormLogin(directory))
                .deploy(ShopWar.secured(directory, ShopWar.WITH_RELAY))
                .deploy(ShopWar.unsecured(directory))
                .start();
    }

    @AfterAll
    void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Override
    URI server() {
        return server.uri();
    }

    @Test
    void withTheManualsSettingTheLoginCausesNoWarning() throws IOException {
        assertThat(as("").get("").status()).isEqualTo(401);
        assertThat(server.logText()).doesNotContain("OUTBOX-180");
    }

    @Test
    void loginsAndRolesOnTheServersDefaults(@TempDir Path directory) throws IOException {
        try (AppServer defaults = WildFly.in(directory)
                .runShell(Manual.CONSOLE.block("add-user.sh"))
                .deploy(ShopWar.withRealmLogin(ShopWar.withRoles(directory)))
                .deploy(ShopWar.withFormLogin(directory))
                .start()) {
            assertAdminMayOperate(defaults.uri(), "roles");
            assertCallers(defaults.uri(), "[denial for anonymous, invoice for anonymous]");
            assertThat(defaults.logText()).doesNotContain("OUTBOX-180");

            Client client = new Client(defaults.uri().resolve("/form/outbox-console/"), "");
            assertThat(client.get("").body()).isEqualTo("Please log in");
            Map<String, String> login = Map.of("j_username", "viewer", "j_password", Client.PASSWORD);
            assertThat(client.send(client.form("../j_security_check", login)).status())
                    .isEqualTo(500);
            assertThat(defaults.logText())
                    .containsOnlyOnce("OUTBOX-180")
                    .contains(
                            "ELY01177", Manual.CONSOLE.block("integrated-jaspi").strip());
        }
    }
}
