package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.eeoutbox.console.Client.Reply;
import org.eeoutbox.internal.consumer.Parking;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("smoke")
class OverviewTest extends EmbeddedConsole {

    /** Billing has quarantined 15 events. In the order of names, orders-eu stands between orders and its consumers. */
    @BeforeEach
    void parkEvents() {
        TABLES.quarantineUnordered(14);
        TABLES.park("orders@billing", "1");
        for (String channel : List.of("orders", "orders-eu", "orders@" + Tables.MARKUP, "refunds@mail")) {
            TABLES.sql("INSERT INTO outbox_channel (channel, shards) VALUES (?, 1)", channel);
        }
    }

    @Test
    void consumersStandUnderTheirChannel() {
        Reply reply = OPERATOR.get("");
        Document page = reply.html();

        assertThat(page.select("[aria-label=Channels] tbody"))
                .map(group -> group.select("th").eachText())
                .containsExactly(
                        List.of("orders", Tables.MARKUP, "billing"), List.of("orders-eu"), List.of("refunds", "mail"));
        assertThat(page.select("[aria-label=Channels] tr"))
                .map(row -> row.children().stream()
                        .mapToInt(cell -> cell.hasAttr("colspan") ? Integer.parseInt(cell.attr("colspan")) : 1)
                        .sum())
                .containsOnly(8);
        assertThat(reply.text()).doesNotContain("@");
        assertThat(page.select("x-text")).isEmpty();
        assertThat(page.select(".charts, .channels").get(0).className()).isEqualTo("charts");
    }

    @Test
    void troubleHasAColourAndLeadsToItsEvents() {
        Document page = VIEWER.get("").html();

        assertThat(page.select("tr:has(td .badge.bad)"))
                .map(row -> row.select("th, .badge.bad").text())
                .containsExactly("orders 15", "billing 15");
        assertThat(page.expectFirst(".channel .state .badge").text()).isEqualTo("degraded");
        assertThat(page.select("tr:has(.bad) .ok")).isEmpty();
        assertThat(page.select(".notice.bad:not([hidden])").text()).startsWith("15 quarantined events");
        assertThat(page.select("td a.bad").eachAttr("href")).hasSize(2).allSatisfy(link -> {
            assertThat(link).doesNotContain("~40");
            assertThat(VIEWER.get(link).html().select("tbody tr")).hasSize(15);
        });
    }

    @Test
    void theNavigationCountsTroubleOnEveryPage() {
        TABLES.sql("UPDATE outbox_channel SET paused_since = NOW() WHERE channel = 'orders-eu'");
        for (String path : List.of("", "audit", "search?id=none", "pause?channel=orders")) {
            assertThat(OPERATOR.get(path).html().select("nav a:has(.badge)").eachText())
                    .as(path)
                    .containsExactly("Overview 2", "Quarantine 15");
        }

        TABLES.sql("UPDATE outbox_channel SET paused_since = NULL");
        ConsoleRoute.names("quarantine blocked").forEach(table -> TABLES.sql("DELETE FROM outbox_" + table));
        NANOS.addAndGet(DashboardCache.MAX_AGE.toNanos());
        assertThat(VIEWER.get("audit").html().select("nav .badge")).isEmpty();
    }

    @Test
    void theCountsAreReadAgainOnlyByTheOverviewOrAfterAnAction() {
        Supplier<String> count =
                () -> VIEWER.get("audit").html().select("nav .bad").text();
        assertThat(count.get()).isEqualTo("15");
        TABLES.sql("DELETE FROM outbox_quarantine WHERE sequence IS NULL");
        assertThat(count.get()).isEqualTo("15");

        VIEWER.get("");
        assertThat(count.get()).isEqualTo("1");

        OPERATOR.api("discard", valid(OperatorAction.DISCARD).values());
        assertThat(count.get()).isEmpty();
    }

    @Test
    void everyRegisteredConsumerHasOneRow() {
        String longName = "x".repeat(100);
        for (String consumer : List.of("billing", "shipping", longName, "removed")) {
            TABLES.processed("orders", consumer, Tables.PUBLISHED);
        }
        TABLES.sql("UPDATE outbox_consumer SET seen_at = DATEADD(HOUR, -1, NOW()) WHERE consumer = 'removed'");
        TABLES.sql("INSERT INTO outbox_channel (channel, shards) VALUES (?, 1)", Parking.channel("orders", longName));

        assertThat(VIEWER.get("")
                        .html()
                        .expectFirst(".channels tbody")
                        .select("th")
                        .eachText())
                .containsExactly("orders", Tables.MARKUP, "billing", "shipping", longName);
        assertThat(VIEWER.get("api/overview").json().getJsonObject("consumers").getJsonArray("orders"))
                .hasSize(3);
    }

    @Test
    void aConsumerIsPausedAndResumedFromItsRow() {
        TABLES.subscribe("orders", "billing", true);
        TABLES.subscribe("orders", "shipping", true);
        Reply preview = OPERATOR.submit(press("Pause shipping on orders"), REASON);
        Reply otherTab = OPERATOR.submit(press("Pause billing on orders"), REASON);
        assertThat(preview.text()).contains("the other consumers go on").doesNotContain("release");
        assertThat(paused()).isEmpty();

        OPERATOR.submit(preview, REASON);
        assertThat(paused()).containsExactly("shipping");
        Document page = VIEWER.get("").html();
        assertThat(page.select(".consumer:has(.paused)").text()).startsWith("shipping paused");
        assertThat(page.select(".consumer:has(.paused) + .diagnosis").text())
                .startsWith(Tables.MARKUP + " by operator at 20");
        assertThat(page.select("nav a:has(.badge)").eachText())
                .containsExactly("Overview 2", "Quarantine 15", "Consumers 1 paused");
        assertThat(page.select("x-text, .channels .button")).isEmpty();
        assertThat(VIEWER.get("consumers").text())
                .contains("shipping on orders is paused: " + Tables.MARKUP + " by operator");

        OPERATOR.submit(otherTab, REASON);
        OPERATOR.submit(press("Resume shipping on orders"), REASON);
        assertThat(OPERATOR.submit(preview, REASON).text()).contains("has already run");
        assertThat(paused()).containsExactly("billing");
    }

    @Test
    void aChannelThatWaitsForItsConsumerIsResumedOnlyThroughThatConsumer() {
        TABLES.subscribe("orders-eu", "mail", false);
        TABLES.subscribe("orders-eu", "audit", false);
        Reply preview = OPERATOR.submit(press("Pause mail on orders-eu"), REASON);
        assertThat(preview.text()).contains("wait too: audit");
        OPERATOR.submit(preview, REASON);
        Supplier<List<String>> buttons =
                () -> OPERATOR.get("").html().select("a[aria-label^=Resume]").eachAttr("aria-label");

        assertThat(buttons.get()).containsExactly("Resume mail on orders-eu");
        TABLES.sql("UPDATE outbox_channel SET paused_since = NOW() WHERE channel = 'orders-eu'");
        assertThat(buttons.get()).containsExactly("Resume orders-eu", "Resume mail on orders-eu");
    }

    private static Reply press(String label) {
        return OPERATOR.get(OPERATOR.get("")
                .html()
                .expectFirst("a[aria-label='" + label + "']")
                .attr("href"));
    }

    private static List<String> paused() {
        return TABLES.sql("SELECT consumer FROM outbox_subscription WHERE paused_since IS NOT NULL");
    }

    @Test
    void aPageWorksWithoutTheCounts() {
        TABLES.sql("ALTER TABLE outbox_blocked RENAME TO moved");
        try {
            Reply page = VIEWER.get("audit");
            assertThat(page.status()).isEqualTo(200);
            assertThat(page.html().select("nav .badge")).isEmpty();
        } finally {
            TABLES.sql("ALTER TABLE moved RENAME TO outbox_blocked");
        }
    }

    @Test
    void timesAreRelativeToo() {
        TABLES.sql("UPDATE outbox_quarantine SET quarantined_at = DATEADD(HOUR, -84, NOW())");

        for (String path : List.of("events", "quarantine", "event?id=" + Tables.POISON)) {
            assertThat(VIEWER.get(path).html().select("time").eachAttr("data-relative"))
                    .as(path)
                    .contains("3 days ago");
        }
    }

    @ParameterizedTest
    @CsvSource({"PT1S, just now", "PT-1S, just now", "PT-90S, 90 s ago", "PT-47H, 47 h ago", "PT5M, in 5 min"})
    void aRelativeTimeIsRounded(Duration offset, String text) {
        assertThat(Templates.relative(Instant.EPOCH.plus(offset), Instant.EPOCH))
                .isEqualTo(text);
    }
}
