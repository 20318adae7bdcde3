package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.GlassFishDomain;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A message-driven bean fails on Payara Server with OpenMQ. Needs Chromium, like {@link PayaraIT}. */
@NullMarked
@SuppressWarnings("NullAway.Init") // The test sets the address once the server runs.
class MessageDrivenBeanIT {

    @AutoClose
    private final Browser browser = new Browser();

    private URI console;

    @Test
    void itsFailuresAreOnTheOverviewAndItsEventsLeadToTheDeadLetterQueue(@TempDir Path directory) throws Exception {
        try (AppServer server = GlassFishDomain.payaraServer(directory.resolve("payara"))
                .asadmin("create-jms-resource --restype=jakarta.jms.Queue --property=Name=orders jms/orders")
                .deploy(ShopWar.withMessageDrivenBean(directory))
                .start()) {
            console = server.uri().resolve("/shop/outbox-console/");
            browser.logIn(console, "admin", Client.PASSWORD);

            place("41", "EUR");
            awaitText("aggregate?aggregateType=order&aggregateId=41", "Its effect is committed.");
            awaitText("", "orders");
            assertThat(browser.text("#notices")).isBlank();

            // Payara calls the bean twice, and then moves the message to the dead-letter queue.
            place("42", "");
            awaitText("", "2 calls of the message-driven bean 'billing' have failed on this node since");
            place("43", "EUR");
            awaitText("aggregate?aggregateType=order&aggregateId=43", "Its effect is committed.");
            awaitText("", "2 calls of the message-driven bean 'billing'");
            assertThat(browser.greenTexts()).contains("ok");
            browser.check("mdb-overview");

            awaitText("aggregate?aggregateType=order&aggregateId=42", "dead-letter queue");
            browser.activate(browser.text("[data-event] h2 a"));
            assertThat(browser.text("main")).contains("dead-letter queue").doesNotContain("another service");
            browser.check("mdb-event");

            place("44", "too long");
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                browser.open(console);
                assertThat(browser.text("#notices"))
                        .containsPattern("([3-9]|\\d\\d+) calls of the message-driven bean");
            });
            awaitText("consumers", "calls of the message-driven bean 'billing'");
            browser.check("mdb-consumers");
        }
    }

    private void place(String order, String currency) {
        Client customer = new Client(console, "");
        String path = "../orders?order=" + order + "&currency=" + currency.replace(' ', '+');
        assertThat(customer.send(customer.form(path, Map.of())).status()).isEqualTo(204);
    }

    private void awaitText(String page, String text) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> {
                    browser.open(console.resolve(page));
                    assertThat(browser.text("main")).contains(text);
                });
    }
}
