package org.eeoutbox.console;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.OpenLiberty;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibertyIT extends ServerContract {

    static final String SECURITY = """
    <featureManager><feature>appSecurity-5.0</feature></featureManager>
    <basicRegistry>
      <user name="olga" password="%s"/>
      <group name="outbox-operator"><member name="olga"/></group>
    </basicRegistry>
    """.formatted(Client.PASSWORD);

    private AppServer server;

    private static OpenLiberty liberty(Path directory, String security) throws IOException {
        return OpenLiberty.in(directory)
                .serverXml(Files.readString(ShopWar.EXAMPLE.resolve("server.xml"))
                        .replace("</server>", security + "</server>"))
                .reactiveMessaging()
                .file("h2.jar", Classpath.jar("org.h2.Driver"))
                .deploy(ShopWar.unsecured(directory));
    }

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        server = liberty(directory, SECURITY)
                .deploy(ShopWar.withFormLogin(directory))
                .deploy(ShopWar.withRealmLogin(directory))
                .deploy(ShopWar.secured(directory, ShopWar.WITH_RELAY))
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

    @Test
    void withoutTheSecurityFeatureItIsClosed(@TempDir Path directory) throws IOException {
        try (AppServer unsecured = liberty(directory, "").start()) {
            assertClosed(unsecured.uri());
        }
    }
}
