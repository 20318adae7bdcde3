package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.PayaraMicro;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

class RedeployIT {
    /** Only a running relay loads this. Payara also reads a WAR through a temporary loader, and keeps its first one. */
    private static final String LOADED_PER_DEPLOYMENT = "org.eeoutbox.relay.engine.Worker";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void payaraMicroUnloadsEveryDeployment() throws Exception {
        try (PayaraMicro server = PayaraMicro.builder()
                .quickStart()
                .jvmArgument("-XX:SoftRefLRUPolicyMSPerMB=0")
                .directory(directory)
                .autodeploy()
                .start()) {
            for (String name : List.of("shop", "shop", "renamed")) {
                server.undeploy(deployAndOrder(server, name));
            }
            Path last = deployAndOrder(server, "shop");
            awaitLoadedCopies(server, 1);

            server.undeploy(last);
            awaitLoadedCopies(server, 0);
        }
    }

    private void awaitLoadedCopies(PayaraMicro server, int copies) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(loadedCopies(server)).hasSize(copies));
    }

    private Path deployAndOrder(PayaraMicro server, String name) throws Exception {
        Path war = Files.copy(
                GettingStarted.WAR, Files.createTempDirectory(directory, name).resolve(name + ".war"));
        server.deploy(war);
        ShopClient shop = new ShopClient(server.uri().resolve(name + "/api/"));
        shop.post("orders", "application/x-www-form-urlencoded", "total=19.99");
        await().atMost(ShopClient.TIMEOUT)
                .until(() -> shop.get("orders/invoices").contains("19.99"));
        return war;
    }

    private List<String> loadedCopies(PayaraMicro server) throws IOException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        String pid = Long.toString(server.pid());
        Command.run(directory, List.of(jcmd, pid, "GC.run"));
        return Command.run(directory, List.of(jcmd, pid, "VM.class_hierarchy", LOADED_PER_DEPLOYMENT))
                .lines()
                .filter(line -> line.contains(LOADED_PER_DEPLOYMENT + "/"))
                .toList();
    }
}
