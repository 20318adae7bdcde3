package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.War;
import org.eeoutbox.lab.WildFly;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Reads only the deployer's own message, which is all that an IDE or a pipeline shows of a failed deployment. */
class DeploymentReportIT {

    private static final String UNREADABLE = "Statistics.on of channel 'orders' may not get its events";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void payara() throws Exception {
        try (AppServer server = PayaraMicro.builder()
                .quickStart()
                .directory(directory.resolve("server"))
                .autodeploy()
                .start()) {
            assertReportsAndRecovers(server, "Exception while loading the app : ");
        }
    }

    @Test
    void wildFly() throws Exception {
        try (AppServer server = WildFly.in(directory).scanOften().start()) {
            assertReportsAndRecovers(server, "WFLYCTL0013");
        }
    }

    @Test
    void liberty() throws Exception {
        try (AppServer server = Server.liberty(directory, xml -> xml).start()) {
            assertReportsAndRecovers(server, "CWWKZ000[24]E");
        }
    }

    private void assertReportsAndRecovers(AppServer server, String deployer) throws Exception {
        War fourMistakes = shop().withClass(Refund.class)
                .withClass(Statistics.class)
                .withResource(GettingStarted.CONFIG, "outbox.schema=create\noutbox.shards=many");
        assertThat(refusal(server, fourMistakes, deployer))
                .contains(
                        "'outbox.shards' is 'many'",
                        "'refunds', which has no connector",
                        "JSON-B omits the fields [id]",
                        UNREADABLE)
                .containsSubsequence("The outbox has found 4 problems:", "1. ", "2. ", "3. ", "4. ");

        assertThat(refusal(server, shop().withClass(Statistics.class), deployer))
                .contains(UNREADABLE)
                .doesNotContain("RelayTimer");

        server.deploy(shop().withClass(LateKey.class)
                .withFile("WEB-INF/beans.xml", "")
                .withResource("META-INF/services/jakarta.enterprise.inject.spi.Extension", LateKey.class.getName())
                .path());
        ShopClient shop = new ShopClient(server.uri().resolve("shop/api/"));
        shop.post("orders", "application/x-www-form-urlencoded", "total=19.99");
        await().atMost(ShopClient.TIMEOUT)
                .until(() -> shop.get("orders/invoices").contains("19.99"));
    }

    /** Returns the deployer's log entry, up to a stack trace or the colour code or timestamp of the next entry. */
    private static String refusal(AppServer server, War war, String deployer) throws IOException {
        int from = server.logText().length();
        assertThat(server.tryDeploy(war.path())).isFalse();
        String message = server.awaitLog(from, "(?s)" + deployer + ".*?\n(?=\tat |\\e|\\[?\\d+[-/:]|\\z)");
        server.undeploy(war.path());
        return message;
    }

    private War shop() throws IOException {
        return War.copy(GettingStarted.LOCAL_WAR, directory);
    }
}
