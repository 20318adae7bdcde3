package org.eeoutbox.tests.quickstart;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Pattern;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.Ports;

/** Sets up WildFly and Open Liberty as getting started says, and runs the quickstart there. */
final class OtherServers {
    private OtherServers() {}

    static void assertDeliversOnWildFly(Maven maven, Path war, Path directory) throws Exception {
        String version = System.getProperty("outbox.tests.wildfly");
        Path home = directory.resolve("wildfly-" + version);
        if (Files.notExists(home)) {
            maven.unpack("org.wildfly:wildfly-dist:" + version, directory);
            Command.run(
                    home, List.of("bin/jboss-cli.sh", "--file=" + GettingStarted.QUICKSTART.resolve("wildfly.cli")));
        }
        Files.copy(war, home.resolve("standalone/deployments/shop.war"), StandardCopyOption.REPLACE_EXISTING);
        int port = Ports.choose(0);
        try (Command server = Command.start(
                home,
                List.of(
                        "bin/standalone.sh",
                        "-Djboss.http.port=" + port,
                        "-Djboss.https.port=" + Ports.choose(0),
                        "-Djboss.management.http.port=" + Ports.choose(0)))) {
            awaitStart(server, "WFLYSRV002[56]", port).assertDelivers(server.log());
        }
    }

    static void assertDeliversOnLiberty(Maven maven, Path war, Path directory) throws Exception {
        Path home = directory.resolve("wlp");
        if (Files.notExists(home)) {
            maven.unpack("io.openliberty:openliberty-runtime:" + System.getProperty("outbox.tests.liberty"), directory);
        }
        int port = Ports.choose(0);
        Path config = home.resolve("usr/servers/shop" + port);
        War.copy(war, config.resolve("dropins"));
        Files.copy(GettingStarted.QUICKSTART.resolve("server.xml"), config.resolve("server.xml"));
        Files.copy(Classpath.jar("org.h2.Driver"), config.resolve("h2.jar"));
        try (Command server =
                Command.start(home, List.of("bin/server", "run", "shop" + port, "--", "--http.port=" + port))) {
            awaitStart(server, "CWWKZ000(1I|[24]E)", port).assertDelivers(config.resolve("logs/messages.log"));
        }
    }

    private static ShopClient awaitStart(Command server, String deploymentEnded, int port) {
        Pattern ended = Pattern.compile(deploymentEnded);
        await("deployment, see " + server.log())
                .atMost(ShopClient.TIMEOUT)
                .failFast(() -> !server.process().isAlive())
                .until(() -> ended.matcher(Files.readString(server.log())).find());
        ShopClient shop = new ShopClient(URI.create("http://localhost:" + port + "/shop/api/"));
        await("HTTP, see " + server.log())
                .atMost(ShopClient.TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> !shop.get("orders/invoices").isEmpty());
        return shop;
    }
}
