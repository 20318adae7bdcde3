package org.eeoutbox.tests.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.bind.annotation.JsonbProperty;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.RecordMetadata;
import org.eeoutbox.internal.consumer.RecordMetadata.Coordinates;
import org.eeoutbox.internal.consumer.RecordMetadata.Header;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What other producers' serializers write. {@code DefaultRouterIT} has the records of Debezium's real converters. */
@NullMarked
@OutboxTest(
        beans = ForeignPayloadsTest.App.class,
        config = {
            "outbox.attempts.max=1",
            "mp.messaging.incoming.orders.connector=smallrye-kafka",
            "outbox.consumer.orders.id-header=id",
            "outbox.consumer.orders.type-header=__TypeId__",
            "outbox.consumer.orders.batch-size=10",
            "mp.messaging.incoming.plain.connector=smallrye-kafka",
            "mp.messaging.incoming.off.connector=smallrye-kafka",
            "outbox.consumer.off.connect-json=false"
        })
@Tag("full")
public class ForeignPayloadsTest {

    public static class App {
        public record Order(String id, String item) {}

        public record Reference(String id) {}

        public record Whole(@JsonbProperty("data") Order order, String unsent) {}

        public record Attributes(String id, String source) {}

        @ApplicationScoped
        public static class Billing {
            @Incoming("orders")
            @Idempotent("billing")
            public void order(@ConsumedEvent(type = "order") Order event) {
                Effects.add(String.valueOf(event));
            }

            @Incoming("orders")
            @Idempotent("billing")
            public void reference(@ConsumedEvent(type = "reference") Reference event) {
                Effects.add(event.toString());
            }

            @Incoming("orders")
            @Idempotent("billing")
            public void whole(@ConsumedEvent(type = "whole") Whole event) {
                Effects.add("whole " + event.order());
            }

            @Incoming("orders")
            @Idempotent("billing")
            public void attributes(@ConsumedEvent(type = "attributes") Attributes event) {
                Effects.add(event.toString());
            }

            @Incoming("orders")
            @Idempotent("billing")
            public void tree(@ConsumedEvent(type = "tree") JsonObject event) {
                Effects.add("tree " + event.getString("specversion"));
            }

            @Incoming("orders")
            @Idempotent("billing")
            public void text(@ConsumedEvent(type = "text") String event) {
                Effects.add("text " + event.contains("specversion"));
            }
        }

        @ApplicationScoped
        public static class Stock {
            @Incoming("plain")
            public void plain(Order event) {
                Effects.add("plain " + event.item());
            }

            @Incoming("off")
            public void off(Order event) {
                Effects.add("off " + event.item());
            }
        }
    }

    private static final String ORDER = "{\"id\":\"42\",\"item\":\"tea\"}";
    private static final String READ = "Order[id=42, item=tea]";
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    @Inject
    TestOutbox outbox;

    @Inject
    @Any
    Instance<Object> beans;

    private long offset;

    @BeforeEach
    void createEffects() {
        Effects.create();
    }

    @Test
    void theDataOfACloudEventWithoutAContentTypeIsReadUnderTheIdOfItsHeader() {
        String text = '"' + ORDER.replace("\"", "\\\"") + '"';
        String base64 = Base64.getEncoder().encodeToString(ORDER.getBytes(UTF_8));

        receive(
                typed("order", cloudEvent(ORDER)),
                typed("order", cloudEvent(text)),
                typed("order", cloudEvent("{\"schema\":{\"type\":\"struct\"},\"payload\":" + ORDER + "}")),
                typed("order", cloudEvent('"' + base64 + '"').replace("\"data\"", "\"data_base64\"")),
                typed("order", cloudEvent("null")),
                typed("reference", cloudEvent(ORDER)));

        assertThat(Effects.all()).containsExactly(READ, READ, READ, READ, "null", "Reference[id=42]");
        assertThat(keys()).containsExactly("shop 0", "shop 1", "shop 2", "shop 3", "shop 4", "shop 5");
    }

    @Test
    void aConsumerThatTakesTheEnvelopeGetsIt() {
        String event = cloudEvent(ORDER);

        receive(typed("whole", event), typed("attributes", event), typed("tree", event), typed("text", event));

        assertThat(Effects.all())
                .containsExactly("whole " + READ, "Attributes[id=e1, source=/erp]", "tree 1.0", "text true");
    }

    @Test
    void theEnvelopeIsRemovedWithoutAnySettingButNotFromTheDataOfAnotherEvent() {
        try (Nodes nodes = new Nodes(beans)) {
            Nodes.Node node = nodes.start();
            receive(node, "plain", record(cloudEvent(ORDER)));
            receive(node, "plain", record(cloudEvent(ORDER), "ce_id", "1", "ce_specversion", "1.0"));
            receive(node, "off", record(cloudEvent(ORDER)));
        }

        assertThat(Effects.all()).containsExactly("plain tea");
        assertThat(outbox.parked())
                .as("the envelopes, which lack the class's item")
                .hasSize(2);
    }

    @Test
    void aByteOrderMarkIsIgnored() {
        receive(typed("order", BYTE_ORDER_MARK + ORDER), typed("order", BYTE_ORDER_MARK + cloudEvent(ORDER)));
        try (Nodes nodes = new Nodes(beans)) {
            receive(
                    nodes.start(),
                    "plain",
                    record(BYTE_ORDER_MARK + cloudEvent(ORDER), "content-type", "application/cloudevents+json"));
        }

        assertThat(Effects.all()).containsExactly(READ, READ, "plain tea");
    }

    @Test
    void aByteOrderMarkDoesNotHideConnectsEnvelope() {
        receive(typed("order", BYTE_ORDER_MARK + "{\"schema\":{\"type\":\"struct\"},\"payload\":" + ORDER + "}"));

        assertThat(Effects.all()).containsExactly(READ);
    }

    @Test
    void aCloudEventWithoutDataIsATombstoneUnlessItHasTheFieldsItself() {
        String attributes = "{\"specversion\":\"1.0\",\"id\":\"42\",\"source\":\"/erp\",\"type\":\"order\"";

        receive(typed("order", attributes + "}"), typed("order", attributes + ",\"item\":\"tea\"}"));

        assertThat(Effects.all()).containsExactly("null", READ);
    }

    @Test
    void anEnvelopeWithAHugeNumberIsKeptWithItsCause() {
        assertThat(errorOf(typed("order", cloudEvent("{\"id\":" + "9".repeat(300_000) + "}"))))
                .contains("more than 1000 digits");
    }

    @Test
    void aDeeplyNestedEnvelopeOfConnectIsKeptWithItsCause() {
        String deep = "[".repeat(100_000) + "]".repeat(100_000);

        assertThat(errorOf(typed("order", "{\"schema\":null,\"payload\":" + deep + "}")))
                .contains("900 levels");
    }

    @Test
    void aConsumerOfTextGetsAnEnvelopeUnparsed() {
        receive(typed("text", cloudEvent("9".repeat(300_000))), typed("text", cloudEvent("[".repeat(100_000))));

        assertThat(Effects.all()).containsExactly("text true", "text true");
    }

    @Test
    void anEmptyValueIsNamedAsTheCause() {
        assertThat(errorOf(typed("order", "")))
                .contains("zero bytes", "tombstone")
                .doesNotContain("constructor");
    }

    @Test
    void theAdviceForAMissingHeaderWorksWhateverItsName() {
        String error = errorOf(record(ORDER, "id", "1", "__KeyTypeId__", "string"));
        String[] advice =
                error.replaceAll("(?s).*--set-header (\\S+)VALUE.*", "$1order").split("=", 2);
        UUID copy = UUID.fromString(
                Effects.strings("SELECT id FROM outbox_quarantine").get(0));

        try (Nodes nodes = new Nodes(beans)) {
            nodes.start();
            Intent intent = Intent.because("test");
            outbox.operations().repair(copy, Repair.headerChanges(Map.of(advice[0], advice[1])), intent);
            outbox.operations().republish(EventCriteria.in(EventState.QUARANTINED), intent, step -> {});
            eventually().until(() -> !Effects.all().isEmpty());
        }

        assertThat(Effects.all()).containsExactly(READ);
    }

    @Test
    void wrappedBinaryIdsAreDistinct() {
        receive(binary(0x80), binary(0x81), binary(0x80), binary(0), binary('a'));

        assertThat(Effects.all()).hasSize(4);
        assertThat(keys()).containsExactlyInAnyOrder("shop aWSA", "shop aWSB", "shop aWQA", "shop ida");
    }

    @Test
    void aBinaryIdThatRelease5HasProcessedStaysADuplicateAlsoInABatch() {
        String former = "shop id\uFFFD";
        Effects.update("INSERT INTO outbox_inbox (consumer, event_id) VALUES ('billing', '" + former + "')");
        List<Envelope> records = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            records.add(typed("reference", ORDER));
            records.add(binary(0x80));
        }

        receive(records.toArray(Envelope[]::new));

        assertThat(Effects.all()).hasSize(20).doesNotContain(READ);
        assertThat(keys()).hasSize(21).contains(former);
    }

    private static List<String> keys() {
        return Effects.strings("SELECT event_id FROM outbox_inbox ORDER BY event_id");
    }

    private String errorOf(Envelope record) {
        try (Nodes nodes = new Nodes(beans)) {
            receive(nodes.start(), "orders", record);
            return eventually()
                    .until(() -> Effects.strings("SELECT error FROM outbox_quarantine"), errors -> !errors.isEmpty())
                    .get(0);
        }
    }

    private void receive(Envelope... records) {
        try (Nodes nodes = new Nodes(beans)) {
            receive(nodes.start(), "orders", records);
        }
    }

    private static void receive(Nodes.Node node, String channel, Envelope... records) {
        List<String> acked = node.receive(channel, List.of(records));
        eventually().until(() -> acked.size() == records.length);
    }

    private static String cloudEvent(String data) {
        return "{\"id\":\"e1\",\"source\":\"/erp\",\"specversion\":\"1.0\",\"type\":\"any\",\"data\":" + data + "}";
    }

    private Envelope binary(int lastByte) {
        String id = Base64.getEncoder().encodeToString(new byte[] {'i', 'd', (byte) lastByte});
        return record(
                ORDER,
                "id",
                "{\"schema\":{\"type\":\"bytes\",\"optional\":false},\"payload\":\"" + id + "\"}",
                "__TypeId__",
                "order");
    }

    private Envelope typed(String type, String value) {
        return record(value, "id", Long.toString(offset), "__TypeId__", type);
    }

    private Envelope record(String value, String... headers) {
        List<Header> all = new ArrayList<>();
        for (int i = 0; i < headers.length; i += 2) {
            all.add(new Header(headers[i], headers[i + 1].getBytes(UTF_8)));
        }
        return new Envelope(
                RecordMetadata.ofKafka(new Coordinates("shop", 0, offset++, 0), "key", all), value.getBytes(UTF_8));
    }
}
