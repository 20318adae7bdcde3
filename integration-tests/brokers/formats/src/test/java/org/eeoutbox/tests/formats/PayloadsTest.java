package org.eeoutbox.tests.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.file.DataFileStream;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericRecord;
import org.eeoutbox.avro.AvroFormat;
import org.eeoutbox.protobuf.ProtobufFormat;
import org.junit.jupiter.api.Test;
import shop.avro.OrderPlaced;
import shop.proto.AddressChanged;
import shop.proto.ParcelShipped;

class PayloadsTest {

    private final AvroFormat avro = new AvroFormat();
    private final ProtobufFormat protobuf = new ProtobufFormat();

    @Test
    void avrosOwnReaderReadsAPayloadOfAnySize() throws IOException {
        for (String coupon : List.of("", "é漢".repeat(50_000))) {
            byte[] payload = avro.serialize(Shop.order("1", coupon));
            try (var stream =
                    new DataFileStream<GenericRecord>(new ByteArrayInputStream(payload), new GenericDatumReader<>())) {
                assertThat(stream.next().get("coupon")).hasToString(coupon);
                assertThat(stream.hasNext()).isFalse();
            }
            assertThat(avro.deserialize(payload, OrderPlaced.class)).isEqualTo(Shop.order("1", coupon));
        }
    }

    @Test
    void earlierAndLaterSchemasAreResolved() throws IOException {
        assertThat(avro.deserialize(Versions.container(Versions.earlierOrder("1")), OrderPlaced.class))
                .isEqualTo(Shop.order("1", "none"));
        assertThat(avro.deserialize(Versions.container(Versions.laterOrder("1")), OrderPlaced.class))
                .isEqualTo(Shop.order("1", "winter"));
        assertThat(avro.fromKafkaValue(Versions.laterOrder("1"), OrderPlaced.class))
                .isEqualTo(Shop.order("1", "winter"));
    }

    @Test
    void anotherEventWithFittingFieldsIsNotMistakenForTheConsumers() {
        assertThatThrownBy(
                        () -> avro.fromKafkaValue(Versions.order("1", "OrderRefunded", List.of()), OrderPlaced.class))
                .hasMessageContaining("another Avro record");
        assertThatThrownBy(() -> protobuf.fromKafkaValue(AddressChanged.getDefaultInstance(), ParcelShipped.class))
                .hasMessageContaining("named ParcelShipped");
    }

    /** Avro's reader would turn 1.999 into 19.99, and microseconds into milliseconds. */
    @Test
    void aNumberIsNeverReadWithAnotherScaleOrUnit() throws IOException {
        GenericRecord scale = orderWith("\"scale\":2", "\"scale\":3");
        GenericRecord unit = orderWith("timestamp-millis", "timestamp-micros");
        byte[] payload = Versions.container(scale);

        assertThatThrownBy(() -> avro.deserialize(payload, OrderPlaced.class)).hasMessageContaining("'total'");
        assertThatThrownBy(() -> avro.fromKafkaValue(unit, OrderPlaced.class)).hasMessageContaining("'placedAt'");
        assertThat(avro.fromKafkaValue(orderWith("\"precision\":10", "\"precision\":8"), OrderPlaced.class))
                .isEqualTo(Shop.order("1", "none"));
    }

    private static GenericRecord orderWith(String before, String after) {
        GenericRecord original = Versions.earlierOrder("1");
        Schema schema =
                new Schema.Parser().parse(original.getSchema().toString().replace(before, after));
        GenericRecord changed = new GenericData.Record(schema);
        schema.getFields().forEach(field -> changed.put(field.pos(), original.get(field.pos())));
        return changed;
    }

    @Test
    void noRecordOfAContainerIsDroppedSilently() throws IOException {
        byte[] two = Versions.container(Versions.earlierOrder("1"), Versions.earlierOrder("2"));
        assertThatThrownBy(() -> avro.deserialize(two, OrderPlaced.class)).hasMessageContaining("exactly one record");
    }

    @Test
    void aTruncatedPayloadFails() {
        byte[] order = avro.serialize(Shop.order("1", "spring"));
        assertThatThrownBy(() -> avro.deserialize(Arrays.copyOf(order, order.length - 20), OrderPlaced.class))
                .isInstanceOf(UncheckedIOException.class);
        byte[] parcel = protobuf.serialize(Shop.parcel("1"));
        assertThatThrownBy(() -> protobuf.deserialize(Arrays.copyOf(parcel, 5), ParcelShipped.class))
                .isInstanceOf(UncheckedIOException.class);
    }

    @Test
    void aRegistrysWireFormatNamesTheMissingSetting() {
        byte[] framed = {0, 0, 0, 0, 7, 2, '1'};
        assertThatThrownBy(() -> avro.deserialize(framed, OrderPlaced.class))
                .hasMessageContaining("value.deserializer");
        assertThatThrownBy(() -> protobuf.deserialize(framed, ParcelShipped.class))
                .hasMessageContaining("value.deserializer");
    }

    @Test
    void theClassesThatAPayloadNamesAreNotLookedUp() throws IOException {
        Schema text = SchemaBuilder.builder()
                .stringBuilder()
                .prop("java-class", "named.Text")
                .endString();
        Schema part = SchemaBuilder.record("named.Part").fields().endRecord();
        GenericRecord order = Versions.order(
                "1", "OrderPlaced", List.of(new Schema.Field("coupon", text), new Schema.Field("part", part)));
        order.put("coupon", "winter");
        order.put("part", new GenericData.Record(part));
        byte[] payload = Versions.container(order);

        // Avro falls back on the context class loader for every name that it cannot find.
        List<String> requested = new ArrayList<>();
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        thread.setContextClassLoader(new ClassLoader(original) {
            @Override
            public Class<?> loadClass(String name) throws ClassNotFoundException {
                requested.add(name);
                return super.loadClass(name);
            }
        });
        try {
            assertThat(avro.deserialize(payload, OrderPlaced.class)).isEqualTo(Shop.order("1", "winter"));
            assertThat(avro.fromKafkaValue(avro.toKafkaValue(payload, null), OrderPlaced.class))
                    .isEqualTo(Shop.order("1", "winter"));
        } finally {
            thread.setContextClassLoader(original);
        }
        assertThat(requested).noneMatch(name -> name.startsWith("named"));
    }
}
