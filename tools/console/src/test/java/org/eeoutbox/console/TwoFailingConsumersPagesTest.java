package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.eeoutbox.console.Client.Reply;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Billing and shipping have both failed: on a parked event each, and on a shared one that has billing's error. */
@NullMarked
@Tag("full")
class TwoFailingConsumersPagesTest extends EmbeddedConsole {

    private static final String BOTH = ": 'billing', 'shipping'.";

    @BeforeEach
    void quarantine() {
        ConsoleRoute.names("waiting quarantine published blocked")
                .forEach(table -> TABLES.sql("UPDATE outbox_" + table
                        + " SET channel = 'orders', aggregatetype = 'order', aggregateid = '42'"));
        TABLES.sql("UPDATE outbox_quarantine SET failed_consumer = 'billing'");
        for (String channel : List.of("orders", "orders@billing", "orders@shipping")) {
            TABLES.sql("INSERT INTO outbox_channel (channel, shards) VALUES (?, 1)", channel);
            TABLES.sql("INSERT INTO outbox_shard (channel, shard) VALUES (?, 0)", channel);
        }
        for (String consumer : List.of("billing", "shipping")) {
            TABLES.subscribe("orders", consumer, false);
            TABLES.quarantineUnordered(1);
            TABLES.sql(
                    "UPDATE outbox_quarantine SET channel = ? WHERE channel = ?", "orders@" + consumer, Tables.MARKUP);
        }
    }

    private static List<String> quarantined() {
        return TABLES.sql("SELECT channel FROM outbox_quarantine ORDER BY channel");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Discard all", "Retry all"})
    void theListOfAConsumersChannelChangesThatConsumerAlone(String button) {
        Reply list = OPERATOR.get("events?channel=orders%40billing");
        Reply form = OPERATOR.get(
                list.html().expectFirst("main a:contains(" + button + ")").absUrl("href"));
        Reply preview = OPERATOR.submit(form, REASON);
        OPERATOR.submit(preview, Map.of());

        assertThat(quarantined()).containsExactly("orders", "orders@shipping");
        assertThat(list.html().select("tbody tr")).hasSize(1);
        assertThat(preview.text()).contains("1 of 1", "parked for the consumer 'billing'");
    }

    @Test
    void aScriptSelectsThatConsumerAlone() {
        assertThat(VIEWER.get("api/events?channel=orders%40billing&includeParked=true")
                        .json()
                        .getJsonArray("items"))
                .hasSize(1);

        OPERATOR.api("discard-all", Map.of("channel", "orders@billing", "includeParked", "true", "reason", "r"));

        assertThat(quarantined()).containsExactly("orders", "orders@shipping");
    }

    @ParameterizedTest
    @ValueSource(strings = {"discard?", "republish?", "skip?channel=orders&aggregateType=order&aggregateId=42&"})
    void theFormAndTheResultNameBothConsumersWithoutANode(String action) {
        TABLES.sql("UPDATE outbox_subscription SET seen_at = NOW() - INTERVAL '31' MINUTE");

        Reply form = OPERATOR.get(action + "consumer=billing&id=" + Tables.POISON);

        assertThat(form.text()).contains(BOTH, "other consumers is unknown");
        assertThat(OPERATOR.submit(form, REASON).html().select(".notice.ok").text())
                .contains(BOTH, "other consumers is unknown");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "discard-all?consumer=billing",
                "republish-all?consumer=billing",
                "discard-selected?ids=00000000-0000-0001-0000-000000000002"
            })
    void aBulkPreviewAndItsResultNameBothConsumers(String action) {
        Map<String, String> fields =
                action.contains("ids") ? Map.of("reason", "r", "ids", Tables.POISON.toString()) : Map.of("reason", "r");
        Reply preview = OPERATOR.submit(OPERATOR.get(action), fields);

        assertThat(preview.text()).contains("Dry run", "all consumers of the channel 'orders'" + BOTH);
        assertThat(OPERATOR.submit(preview, Map.of()).text()).contains("Finished", BOTH);
        assertThat(quarantined()).contains("orders@shipping").doesNotContain("orders");
    }

    @Test
    void aScriptGetsTheConsumersOfEachChannel() {
        JsonObject result = OPERATOR.api("discard-all", Map.of("consumer", "billing", "reason", "r"))
                .json();

        assertThat(result.getJsonArray("affected").getValuesAs(JsonObject.class))
                .map(each -> each.getString("channel") + " " + each.get("consumers"))
                .containsExactly("orders [\"billing\",\"shipping\"]", "orders@billing [\"billing\"]");
    }

    @Test
    void aConsumersNameStaysText() {
        TABLES.subscribe("orders", Tables.MARKUP, false);

        Reply form = OPERATOR.get("discard?id=" + Tables.POISON);

        assertThat(form.html().select(".affected").text()).contains(Tables.MARKUP);
        assertThat(form.html().select("x-text")).isEmpty();
    }
}
