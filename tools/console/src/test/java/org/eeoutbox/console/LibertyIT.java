package org.eeoutbox.console;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.OpenLiberty;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibertyIT extends ServerContract {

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
        String security = Manual.CONSOLE
                .block("<basicRegistry>")
                .replace("</basicRegistry>", Manual.SECURITY.block("BILLING_PASSWORD") + "</basicRegistry>");
        War roles = ShopWar.withRoles(directory)
                .withFile("META-INF/ibm-application-bnd.xml", Manual.SECURITY.block("<application-bnd"));
        server = liberty(directory, security)
                .deploy(ShopWar.withRealmLogin(roles))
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
        assertAdminMayOperate(server(), "realm");
    }

    @Test
    void aConsumerIsAnonymousUnlessItRunsAsARole() {
        assertCallers(server(), "[denial for UNAUTHENTICATED, invoice for billing]");
        assertAdminMayOperate(server(), "roles");
    }

    @Test
    void withoutTheSecurityFeatureItIsClosedAndEjbsCheckNoRoles(@TempDir Path directory) throws IOException {
        try (AppServer unsecured = liberty(directory, "")
                .deploy(ShopWar.withRoles(directory).path())
                .start()) {
            assertClosed(unsecured.uri());
            assertCallers(unsecured.uri(), "[invoice for UNAUTHENTICATED, invoice for UNAUTHENTICATED]");
        }
    }
}
