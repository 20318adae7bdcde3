package org.eeoutbox.tests.quickstart;

import java.nio.file.Files;
import java.nio.file.Path;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.OpenLiberty;
import org.eeoutbox.lab.ServerProcess;
import org.eeoutbox.lab.WildFly;

/** Sets up WildFly and Open Liberty as getting started says, and runs the quickstart there. */
final class OtherServers {
    private OtherServers() {}

    static void assertDeliversOnWildFly(Path war, Path directory) throws Exception {
        try (ServerProcess server = WildFly.in(directory)
                .runScript(GettingStarted.QUICKSTART.resolve("wildfly.cli"))
                .deploy(war)
                .start()) {
            assertDelivers(server);
        }
    }

    static void assertDeliversOnLiberty(Path war, Path directory) throws Exception {
        try (ServerProcess server = OpenLiberty.in(directory)
                .serverXml(Files.readString(GettingStarted.QUICKSTART.resolve("server.xml")))
                .file("h2.jar", Classpath.jar("org.h2.Driver"))
                .deploy(war)
                .start()) {
            assertDelivers(server);
        }
    }

    private static void assertDelivers(ServerProcess server) throws Exception {
        new ShopClient(server.uri().resolve("shop/api/")).assertDelivers(server.log());
    }
}
