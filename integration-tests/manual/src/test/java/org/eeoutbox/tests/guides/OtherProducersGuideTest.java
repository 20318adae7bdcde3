package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.guides.Tutorial.INVOICES;
import static org.eeoutbox.tests.guides.Tutorial.ORDER;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class OtherProducersGuideTest {
    @RegisterExtension
    static final Guide PAGE = new Guide("topics/other-producers.md");

    private static final String TOPIC = "outbox.event.order";
    private static final String PRODUCTS = "SELECT sku, name FROM product ORDER BY sku";

    private static Project shop() throws IOException {
        return new Project()
                .java(PAGE.java("class Catalogue"))
                .properties(PAGE.properties("incoming.products"))
                .java(PAGE.java("class Receivables"))
                .properties(PAGE.properties("id-header"));
    }

    @Test
    void theTestSamplesPass() throws Exception {
        shop().test("""
                        @OutboxTest
                        class CatalogueTest {
                            @PersistenceContext EntityManager em;

                            @Test void keysAndTombstones(TestOutbox outbox) {
                                %s
                                %s
                                assertThat(List.of(metadata.topic().get(), metadata.partition().getAsInt(),
                                        metadata.offset().getAsLong(), metadata.key().get()))
                                        .isEqualTo(List.of("products", 0, 17L, "tea"));
                            }
                        }
                        """, PAGE.java("outbox.receive"), PAGE.java("withRecord")).runTests();
    }

    @Test
    void recordsWithoutCloudEventsTakeEffect() throws Exception {
        try (Application shop = shop().properties("outbox.attempts.max=1").deploy()) {
            Node node = shop.startNode();
            String wrapped = PAGE.block("json", "schema");
            Node.KafkaRecord order = Node.record(TOPIC, connectJson("42"), wrapped, "id", ORDER.toString());
            node.receive(
                    "erp",
                    order,
                    order,
                    Node.record(TOPIC, "43", "{\"total\":1}", "id", "43"),
                    Node.record(TOPIC, "44", "{\"total\":2}"));
            shop.assertPrinted("""
                    SEVERE OUTBOX-217 … The message at offset 3 of outbox.event.order-0 has no header 'id' with its event's id. …
                    """);
            shop.outboxctl(PAGE.block("sh", "outboxctl repair").replace("ID", shop.listedId()));

            shop.assertRows("SELECT total FROM invoice ORDER BY total", "1.00", "2.00", "19.99");
            assertThat(shop.printed())
                    .containsOnlyOnce(PAGE.block("text", "Billed").strip());

            node.receive(
                    "products",
                    Node.record("products", "tea", "{\"name\":\"Tea\"}"),
                    Node.record("products", "jam", "{\"name\":\"Jam\"}"),
                    Node.record("products", "tea", "{\"name\":\"Green tea\"}"),
                    Node.record("products", "jam", null),
                    Node.record("products", "cup", connectJson("{\\\"name\\\":\\\"Cup\\\"}")));
            shop.assertRows("SELECT aggregateid FROM outbox_quarantine", "cup");
            shop.assertRows(PRODUCTS, "tea Green tea");
            shop.assertPrinted("""
                    WARNING OUTBOX-345 For the consumers of channel 'products', a payload is still wrapped by Kafka Connect's JsonConverter. Set 'outbox.consumer.products.connect-json' to true to unwrap it, or to false if they read it as it is.
                    """);
        }
    }

    @Test
    void theSettingsSelectByTypeAndUnwrapConnectsJson() throws Exception {
        Project project = shop().properties(PAGE.properties("type-header"))
                .properties(PAGE.properties("connect-json"))
                .edit(
                        "Receivables",
                        "public record Order(String customer, BigDecimal total) {}",
                        PAGE.java("@Consumed"))
                .edit("Receivables", "package shop;", "package shop; import org.eeoutbox.ConsumedEvent;");
        try (Application shop = project.deploy()) {
            Node node = shop.startNode();
            node.receive(
                    "erp",
                    Node.record(TOPIC, "42", "{\"total\":1}", "id", "1", "eventType", "OrderViewed"),
                    Node.record(TOPIC, "42", "{\"total\":2}", "id", "2", "eventType", "OrderCreated"));
            node.receive(
                    "products", Node.record("products", connectJson("cup"), connectJson("{\\\"name\\\":\\\"Cup\\\"}")));

            shop.assertRows(INVOICES, "2.00");
            shop.assertRows(PRODUCTS, "cup Cup");
        }
    }

    private static String connectJson(String text) {
        return "{\"schema\":{\"type\":\"string\",\"optional\":true},\"payload\":\"" + text + "\"}";
    }
}
