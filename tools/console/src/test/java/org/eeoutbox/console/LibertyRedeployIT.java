package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.OpenLiberty;
import org.eeoutbox.lab.ServerProcess;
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
        try (ServerProcess server = OpenLiberty.in(directory)
                .serverXml(Files.readString(ShopWar.EXAMPLE.resolve("server.xml"))
                        .replace("</server>", LibertyIT.SECURITY + "</server>"))
                .reactiveMessaging()
                .file("jvm.options", options)
                .file("h2.jar", Classpath.jar("org.h2.Driver"))
                .start()) {
            redeploy(server, ShopWar.securedByRealm(Files.createDirectory(directory.resolve("realm"))), "olga");
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(() -> assertThat(loadedCopies(server)).isLessThanOrEqualTo(1));

            redeploy(server, ShopWar.secured(directory, ShopWar.WITH_RELAY), "admin");
            await("the leak that docs/operations/console.md describes")
                    .during(Duration.ofSeconds(30))
                    .atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> loadedCopies(server) >= DEPLOYMENTS);
        }
    }

    private void redeploy(ServerProcess server, Path war, String user) throws IOException {
        Path dropins = Files.createDirectories(server.log().getParent().resolveSibling("dropins"));
        for (int i = 0; i < DEPLOYMENTS; i++) {
            long started = logged(server, "CWWKZ0001I");
            Path deployed = Files.move(
                    Files.copy(war, directory.resolve("next.war")),
                    dropins.resolve("shop.war"),
                    StandardCopyOption.ATOMIC_MOVE);
            await().atMost(ServerContract.TIMEOUT).until(() -> logged(server, "CWWKZ0001I") > started);

            Client operator = new Client(server.uri().resolve("/shop/outbox-console/"), user);
            operator.api("resume", Map.of("channel", "payments", "reason", "test"));
            assertThat(operator.get("audit").text()).contains(user + " resume");

            long stopped = logged(server, "CWWKZ0009I");
            Files.delete(deployed);
            await().atMost(ServerContract.TIMEOUT).until(() -> logged(server, "CWWKZ0009I") > stopped);
        }
    }

    private static long logged(ServerProcess server, String code) throws IOException {
        return new String(Files.readAllBytes(server.log()), UTF_8)
                .lines()
                .filter(line -> line.contains(code))
                .count();
    }

    private long loadedCopies(ServerProcess server) throws IOException {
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
