package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.OpenLiberty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what the manual says about logins and redeployment on Open Liberty, by counting the console's class loaders. */
class LibertyRedeployIT {

    private static final int DEPLOYMENTS = 4;

    @TempDir
    Path directory;

    @Test
    void theServersRegistryLeaksNoClassLoaderWhereJakartaSecurityDoes() throws Exception {
        Path options = Files.writeString(directory.resolve("jvm.options"), "-XX:SoftRefLRUPolicyMSPerMB=0\n");
        try (AppServer server = OpenLiberty.in(directory)
                .serverXml(Files.readString(ShopWar.EXAMPLE.resolve("server.xml"))
                        .replace("</server>", Manual.CONSOLE.block("<basicRegistry>") + "</server>"))
                .reactiveMessaging()
                .file("jvm.options", options)
                .file("h2.jar", Classpath.jar("org.h2.Driver"))
                .start()) {
            redeploy(server, ShopWar.securedByRealm(Files.createDirectory(directory.resolve("realm"))));
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(() -> assertThat(loadedCopies(server)).isLessThanOrEqualTo(1));

            redeploy(server, ShopWar.secured(directory, ShopWar.WITH_RELAY));
            await("the leak that docs/operations/console.md describes")
                    .during(Duration.ofSeconds(30))
                    .atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> loadedCopies(server) >= DEPLOYMENTS);
        }
    }

    private void redeploy(AppServer server, Path war) throws IOException {
        for (int i = 0; i < DEPLOYMENTS; i++) {
            server.deploy(war);
            Client operator = new Client(server.uri().resolve("/shop/outbox-console/"), "admin");
            operator.api("resume", Map.of("channel", "payments", "reason", "test"));
            assertThat(operator.get("audit").text()).contains("admin resume");

            server.undeploy(war);
        }
    }

    private long loadedCopies(AppServer server) throws IOException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        String pid = Long.toString(server.pid());
        String servlet = ConsoleServlet.class.getName();
        Command.run(directory, List.of(jcmd, pid, "GC.run"));
        return Command.run(directory, List.of(jcmd, pid, "VM.class_hierarchy", servlet))
                .lines()
                .filter(line -> line.contains(servlet + "/"))
                .count();
    }
}
