package org.eeoutbox.console;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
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
        Path users = Files.writeString(directory.resolve("users"), "olga=" + Client.PASSWORD);
        Path groups = Files.writeString(directory.resolve("groups"), "olga=outbox-operator");
        server = WildFly.in(directory)
                .reactiveMessaging()
                .cli("""
    /subsystem=elytron/properties-realm=ApplicationRealm:write-attribute(name=users-properties, value={path="%s", plain-text=true, digest-realm-name=ApplicationRealm})
    /subsystem=elytron/properties-realm=ApplicationRealm:write-attribute(name=groups-properties, value={path="%s"})
    """.formatted(users, groups))
                .cli(
                        "/subsystem=undertow/application-security-domain=other:write-attribute(name=integrated-jaspi, value=false)")
                .deploy(ShopWar.withFormLogin(directory))
                .deploy(ShopWar.withRealmLogin(directory))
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
    void theServersOwnUsersCanLogIn() {
        assertRealmUserMayOperate();
    }
}
