package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Needs Chromium and its driver: Debian's packages chromium and chromium-driver. */
class PayaraIT extends ServerContract {

    private PayaraMicro server;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        War roles = ShopWar.withRoles(directory)
                .withFile("WEB-INF/glassfish-web.xml", Manual.SECURITY.block("<glassfish-web-app>"));
        Manual.CONSOLE.compile("Login", roles, "shop");
        server = PayaraMicro.builder()
                .quickStart()
                .directory(directory.resolve("payara"))
                .deploy(ShopWar.unsecured(directory))
                .deploy(ShopWar.withFormLogin(directory))
                .deploy(roles.path())
                .deploy(ShopWar.secured(directory, "(?!.*(kafka|zstd|lz4|snappy)).*"))
                .start();
        server.awaitReady(console().resolve("../payments/0"), Duration.ofMinutes(6));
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
    void aConsumerIsAnonymousUnlessItRunsAsARole() {
        assertCallers(server(), "[denial for ANONYMOUS, invoice for billing]");
        assertAdminMayOperate(server(), "roles");
    }

    @Test
    void anOperatorRepairsAPoisonEventByKeyboard() throws IOException {
        try (Browser browser = new Browser()) {
            browser.logIn(console(), "admin", Client.PASSWORD);
            poison("4711");
            awaitBooked("4711", "[100]");
            find(browser);
            repair(browser);
            awaitBooked("4711", "[100, 200, 300, 400]");
            visitTheOtherPages(browser);
        }
    }

    private void find(Browser browser) throws IOException {
        await("the overview's own refresh")
                .atMost(TIMEOUT)
                .until(() -> browser.text("main").contains("1 quarantined event"));
        assertThat(browser.holds("document.querySelectorAll('canvas').length === 2"))
                .isTrue();
        browser.toggle("refresh");
        browser.check("overview");
        browser.activate("Review quarantine");
        assertThat(browser.text("pre")).contains("must not be negative");
        browser.check("quarantine");
        browser.activate("Show events");
        browser.check("events");
        browser.activate("order 4711");
        assertThat(browser.text("main")).contains("must not be negative", "It waits behind an earlier event");
        browser.check("aggregate");
        browser.activate("payments");
        assertThat(browser.text(".timeline")).contains("#2 payment.received");
        browser.open(console().resolve("timeline?channel=payments@ledger&aggregateType=order&aggregateId=4711"));
        assertThat(browser.text(".timeline")).contains("blocked by #2");
        browser.check("timeline");
        browser.activate("#2");
        browser.check("event");
    }

    private static void repair(Browser browser) throws IOException {
        browser.activate("Repair");
        browser.type("reason", "OPS-17");
        browser.check("action");
        browser.activate("Open editor");
        browser.type("payload", "{\"cents\":200,\"order\":\"4711\"}");
        browser.check("editor");
        browser.activate("Preview repair");
        assertThat(browser.text("del")).isEqualTo("-200");
        browser.check("diff");
        browser.activate("Save repair");
        browser.check("result");
        browser.activate("Retry now");
    }

    private void visitTheOtherPages(Browser browser) throws IOException {
        browser.open(console().resolve("replay?aggregateId=4711&reason=OPS-18"));
        browser.activate("Preview");
        browser.check("preview");
        browser.activate("Consumers");
        browser.check("consumers");
        browser.activate("Audit log");
        assertThat(browser.text("table")).contains("admin", "reveal", "repair", "republish", "OPS-17");
        browser.check("audit");
        browser.open(EmbeddedConsole.BASE.resolve("/unsecured/ops/"));
        browser.check("closed");
    }
}
