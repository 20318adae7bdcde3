package org.eeoutbox.tests.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.eeoutbox.avro.AvroFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import shop.avro.Digest;
import shop.avro.InvoiceSettled;
import shop.avro.Ledger;
import shop.avro.OrderPlaced;
import shop.avro.Payment;
import shop.avro.State;

/** The parameter says whether the event passes a schema registry. */
class AvroValuesTest {

    private final AvroFormat avro = new AvroFormat();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDecimalIsJudgedByItsOwnScaleAndNotByAnEarlierRecords(boolean registry) throws IOException {
        for (int[] scales : new int[][] {{2, 3}, {3, 2}}) {
            try (Route route = Route.avro(registry)) {
                for (int scale : scales) {
                    GenericRecord order = order("\"scale\":2", "\"scale\":" + scale);
                    if (scale == 2) {
                        order.put("total", ByteBuffer.wrap(new byte[] {1, (byte) 244}));
                        assertThat(((OrderPlaced) route.deliver(order, OrderPlaced.class)).getTotal())
                                .isEqualTo("5.00");
                    } else {
                        assertThatThrownBy(() -> route.deliver(order, OrderPlaced.class))
                                .hasMessageContainingAll("'total'", "scale 3", "scale 2")
                                .hasMessageNotContaining("999");
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDateIsNotReadAsATimestampInAUnion(boolean registry) throws IOException {
        GenericRecord invoice = invoice(
                "dueAt",
                "{'type': 'int', 'logicalType': 'date'}",
                Long.toString(LocalDate.of(2027, 1, 15).toEpochDay()));
        try (Route route = Route.avro(registry)) {
            assertThatThrownBy(() -> route.deliver(invoice, InvoiceSettled.class))
                    .hasMessageContainingAll("'dueAt'", "date", "timestamp-millis")
                    .hasMessageNotContaining("20833");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnknownBranchIsRejectedAndTheKnownOnesAreDelivered(boolean registry) throws IOException {
        String union = "[" + entry("Payment") + "," + entry("Refund") + "," + entry("other.Payment") + "]";
        try (Route route = Route.avro(registry)) {
            for (String unknown : new String[] {"shop.avro.Refund", "other.Payment"}) {
                GenericRecord invoice = invoice("entry", union, "{'" + unknown + "': {'cents': 4711}}");
                assertThatThrownBy(() -> route.deliver(invoice, InvoiceSettled.class))
                        .hasMessageContainingAll("'entry'", unknown, "add it to the consumer's schema")
                        .hasMessageNotContaining("4711");
            }
            assertThat(settled(route, "entry", union, "{'shop.avro.Payment': {'cents': 4711}}")
                            .getEntry())
                    .isEqualTo(new Payment(4711L));
        }
    }

    @Test
    void aliasesDefaultsAndAnAddedLogicalTypeApply() throws IOException {
        try (Route route = Route.avro(false)) {
            for (String name : new String[] {"Transfer", "moved.Payment"}) {
                assertThat(settled(route, "entry", entry(name), "{'cents': 5}").getEntry())
                        .isEqualTo(new Payment(5L));
            }
            String state = "{'type': 'enum', 'name': 'State', 'symbols': ['PAID', 'DISPUTED']}";
            assertThat(settled(route, "status", state, "'PAID'").getState()).isEqualTo(State.PAID);
            assertThat(settled(route, "state", state, "'DISPUTED'").getState()).isEqualTo(State.UNKNOWN);
            assertThat(settled(route, "dueAt", "'long'", "7"))
                    .isEqualTo(new InvoiceSettled(
                            Instant.ofEpochMilli(7), null, URI.create("urn:none"), Map.of(), State.OPEN));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStringWithAJavaClassNeedsNoTrustedList(boolean registry) throws IOException {
        URI link = URI.create("https://shop.example/invoices/1");
        InvoiceSettled invoice = new InvoiceSettled(null, null, link, Map.of(link, 1), State.PAID);
        try (Route route = Route.avro(registry)) {
            InvoiceSettled received = (InvoiceSettled) route.deliverAvro(avro.serialize(invoice), InvoiceSettled.class);
            assertThat(received.getLink()).isEqualTo(link);
            assertThat(received.getMirrors()).isEqualTo(Map.of(link, 1));

            assertThatThrownBy(() -> settled(route, "link", "'string'", "'no secret'"))
                    .hasMessageContainingAll("'link'", "java.net.URI")
                    .hasMessageNotContaining("secret");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnknownSymbolNamesTheFieldAndTheEnum(boolean registry) throws IOException {
        GenericRecord order = order("\"EXPRESS\"", "\"EXPRESS\",\"OVERNIGHT\"");
        order.put(
                "priority",
                new GenericData.EnumSymbol(
                        order.getSchema().getField("priority").schema(), "OVERNIGHT"));
        try (Route route = Route.avro(registry)) {
            assertThatThrownBy(() -> route.deliver(order, OrderPlaced.class))
                    .hasMessageContainingAll("'priority'", "shop.avro.Priority", "\"default\" symbol")
                    .hasMessageNotContaining("OVERNIGHT");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fixedAndRecursiveTypesArriveEqual(boolean registry) throws IOException {
        Ledger first = new Ledger(null, "", null, null, null, 1L, 2L);
        Ledger ledger = new Ledger(
                new UUID(1, 2), "Ada", new Digest(new byte[] {1, 2}), new BigDecimal("-0.01"), first, 3L, 4L);
        try (Route route = Route.avro(registry)) {
            Ledger received = (Ledger) route.deliverAvro(avro.serialize(ledger), Ledger.class);
            assertThat(received).usingRecursiveComparison().isEqualTo(ledger);
        }
    }

    @Test
    void aRenamedFieldDoesNotAlsoFillTheNewFieldOfItsOldName() throws IOException {
        Ledger ledger = (Ledger) avro.fromKafkaValue(record("Ledger", "net", "'long'", "5"), Ledger.class);
        assertThat(ledger.getGross()).isEqualTo(5);
        assertThat(ledger.getNet()).isEqualTo(-1);
    }

    @Test
    void aValueThatFitsNoTypeOrSeveralIsRejected() throws IOException {
        for (GenericRecord ledger : List.of(
                record("Ledger", "id", "'string'", "'secret'"),
                record("Ledger", "digest", "{'type': 'fixed', 'name': 'Digest', 'size': 6}", "'secret'"),
                record("Ledger", "previous", "{'type': 'record', 'name': 'other.Ledger', 'fields': []}", "{}"))) {
            assertThatThrownBy(() -> avro.fromKafkaValue(ledger, Ledger.class))
                    .hasMessageContaining(
                            "'" + ledger.getSchema().getFields().get(0).name() + "'")
                    .hasMessageNotContaining("secret");
        }
    }

    /** As Confluent's deserializer returns them with {@code avro.use.logical.type.converters=true}. */
    @Test
    void aGenericRecordMayHoldConvertedValues() throws IOException {
        GenericRecord order = Versions.earlierOrder("1");
        order.put("total", new BigDecimal("19.99"));
        order.put("placedAt", Instant.EPOCH);
        assertThat(avro.fromKafkaValue(order, OrderPlaced.class)).isEqualTo(Shop.order("1", "none"));

        GenericRecord invoice =
                invoice("dueAt", "['null', {'type': 'long', 'logicalType': 'timestamp-millis'}]", "null");
        invoice.put("dueAt", Instant.ofEpochMilli(7));
        assertThat(((InvoiceSettled) avro.fromKafkaValue(invoice, InvoiceSettled.class)).getDueAt())
                .isEqualTo(Instant.ofEpochMilli(7));
    }

    private static GenericRecord order(String before, String after) {
        GenericRecord original = Versions.earlierOrder("1");
        Schema schema =
                new Schema.Parser().parse(original.getSchema().toString().replace(before, after));
        GenericRecord changed = new GenericData.Record(schema);
        schema.getFields().forEach(field -> changed.put(field.pos(), original.get(field.pos())));
        return changed;
    }

    private static String entry(String name) {
        return "{'type': 'record', 'name': '" + name + "', 'fields': [{'name': 'cents', 'type': 'long'}]}";
    }

    private static InvoiceSettled settled(Route route, String field, String type, String value) throws IOException {
        return (InvoiceSettled) route.deliver(invoice(field, type, value), InvoiceSettled.class);
    }

    private static GenericRecord invoice(String field, String type, String value) throws IOException {
        return record("InvoiceSettled", field, type, value);
    }

    /** Another version of a record, with one field. Its type and its value are JSON with single quotes. */
    @SuppressWarnings("InlineFormatString") // A long template.
    private static GenericRecord record(String name, String field, String type, String value) throws IOException {
        String json = "{'type': 'record', 'name': 'shop.avro.%s', 'fields': [{'name': '%s', 'type': %s}]}";
        Schema schema =
                new Schema.Parser().parse(json.formatted(name, field, type).replace('\'', '"'));
        String record = ("{'" + field + "': " + value + "}").replace('\'', '"');
        return new GenericDatumReader<GenericRecord>(schema)
                .read(null, DecoderFactory.get().jsonDecoder(schema, record));
    }
}
