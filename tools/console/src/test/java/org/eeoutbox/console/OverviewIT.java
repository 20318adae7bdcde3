package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The overview of three incidents in real time, on Payara Micro and PostgreSQL. Needs Chromium, like {@link PayaraIT}. */
@NullMarked
class OverviewIT {

    @AutoClose
    private final Postgres postgres = Postgres.start();

    @AutoClose
    private final Browser browser = new Browser();

    private URI console;
    private int orders;

    @Test
    void eachRowNamesOneCauseInAtMostTwoLines(@TempDir Path directory) throws Exception {
        execute("CREATE TABLE shipment (order_id text); CREATE TABLE tax_service AS SELECT 0.25 AS seconds");
        try (PayaraMicro server = PayaraMicro.builder()
                .quickStart()
                .directory(directory.resolve("payara"))
                .library(Classpath.jar("org.postgresql.Driver"))
                .jdbcResource(JdbcResource.of("jdbc/shop", postgres))
                .deploy(ShopWar.withTaxService(directory))
                .start()) {
            console = server.uri().resolve("/shop/outbox-console/");
            server.awaitReady(console.resolve("../checkout"), Duration.ofMinutes(6));
            browser.logIn(console, "admin", Client.PASSWORD);

            place(1_000, 1);
            check("backlog", "lagging", "'billing' takes the most time. Raise outbox.consumer.orders.concurrency.");
            execute("UPDATE tax_service SET seconds = 0");
            awaitHealth();

            try (Connection service = postgres.dataSource().getConnection()) {
                service.setAutoCommit(false);
                Sql.verbatim(service).execute("LOCK TABLE tax_service");
                place(96, 1);
                check("hanging", "Calls hang: TaxedShop.charge has been running for");
            }
            awaitHealth();

            place(1, -2);
            place(20, 1);
            check("poison", "1 event keeps failing for billing on orders", "with IllegalArgumentException");
            browser.activate("Review event");
            browser.expand("More");
            assertThat(browser.text("main")).contains("must be positive", "Repair", "Skip");
        }
    }

    private void check(String name, String... texts) throws IOException {
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> {
                    browser.open(console);
                    browser.strings("[document.getElementById('refresh').checked = false]");
                    assertThat(browser.text("main")).contains(texts);
                });
        browser.check(name);
        browser.resize(1280, 800);
        browser.save(name + "-1280");
        assertThat(browser.strings("""
                        [...document.querySelectorAll('[aria-label=Channels] tbody tr')]
                          .filter(row => row.offsetHeight >= 2 * parseFloat(getComputedStyle(row).lineHeight) - 1)
                          .map(row => row.innerText)
                        """))
                .as("Figures or diagnoses that take more than one line")
                .isEmpty();
        assertThat(browser.holds("!document.querySelector('.channel .ok')")).isTrue();
    }

    private void awaitHealth() {
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> {
                    browser.open(console);
                    return browser.holds("!document.querySelector('.diagnosis')");
                });
    }

    private void place(int count, int quantity) {
        Client customer = new Client(console, "");
        for (int i = 0; i < count; i++) {
            orders++;
            String path = "../checkout?order=" + orders + "&quantity=" + quantity;
            assertThat(customer.send(customer.form(path, Map.of())).status()).isEqualTo(204);
        }
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = postgres.dataSource().getConnection()) {
            Sql.verbatim(connection).execute(sql);
        }
    }
}
