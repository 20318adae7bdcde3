package org.eeoutbox.tests.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.UninterpretedOption.NamePart;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.Deserializer;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.protobuf.ProtobufFormat;
import org.eeoutbox.relay.consumer.ConsumingChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import shop.proto.AddressChanged;
import shop.proto.Depot;
import shop.proto.ParcelLeft;
import shop.proto.ParcelShipped;
import shop.proto.ParcelWeighed;
import shop.proto.Scale;

class ProtobufValuesTest {

    private static final String RETURN_CLASS = "apicurio.registry.deserializer.value.return-class";

    private final ProtobufFormat protobuf = new ProtobufFormat();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOptionalFieldThatIsSetToZeroArrivesSet(boolean registry) throws IOException {
        ParcelWeighed zeros = ParcelWeighed.newBuilder()
                .setSurcharge(0)
                .setNote("")
                .setScale(Scale.newBuilder().setCalibrated(false))
                .putChecks("", Scale.newBuilder().setCalibrated(false).build())
                .putCorrections(-1, -2)
                .setWeighedAt(Timestamp.newBuilder().setSeconds(-1))
                .build();
        try (Route route = Route.protobuf(registry)) {
            assertThat(route.deliver(zeros, ParcelWeighed.class)).isEqualTo(zeros);
            assertThat(route.deliver(ParcelWeighed.getDefaultInstance(), ParcelWeighed.class))
                    .isEqualTo(ParcelWeighed.getDefaultInstance());
        }
    }

    /** The first field looks like the name that Apicurio's serializer writes in front of a message. */
    @Test
    void aValueIsNotMistakenForTheStartOfTheMessage() {
        ParcelShipped parcel = Shop.parcel("\n\rParcelShipped");
        assertThat(protobuf.fromKafkaValue(parcel, parcel.toByteArray(), ParcelShipped.class))
                .isEqualTo(parcel);
    }

    @Test
    void apicuriosReturnClassDoesNotTurnOneMessageIntoAnother() throws IOException {
        AddressChanged other = AddressChanged.newBuilder().setCustomerId("1").build();
        try (Route route = Route.protobuf(Map.of(RETURN_CLASS, ParcelShipped.class.getName()))) {
            assertThat(route.deliver(Shop.parcel("1"), ParcelShipped.class)).isEqualTo(Shop.parcel("1"));
            assertThatThrownBy(() -> route.deliver(other, ParcelShipped.class))
                    .hasMessageContaining("named ParcelShipped");
        }
    }

    @Test
    void apicuriosReturnClassStillReadsRecordsThatDoNotNameTheirMessage() throws IOException {
        try (Route route = Route.protobuf(Map.of(
                RETURN_CLASS,
                ParcelShipped.class.getName(),
                "apicurio.registry.serde.send-type-ref",
                "false",
                "apicurio.registry.serde.read-type-ref",
                "false"))) {
            assertThat(route.deliver(Shop.parcel("1"), ParcelShipped.class)).isEqualTo(Shop.parcel("1"));
        }
    }

    @Test
    void aConsumerOfAnyMessageGetsTheReturnClass() throws IOException {
        ParcelWeighed zero = ParcelWeighed.newBuilder().setSurcharge(0).build();
        try (Route route = Route.protobuf(Map.of(RETURN_CLASS, ParcelWeighed.class.getName()))) {
            assertThat(route.deliver(zero, Message.class))
                    .isInstanceOf(ParcelWeighed.class)
                    .isEqualTo(zero);
        }
    }

    @Test
    void apicuriosReturnClassStillReadsANestedMessage() throws IOException {
        Depot.Opened opened = Depot.Opened.newBuilder().setDepotId("1").build();
        try (Route route = Route.protobuf(Map.of(
                RETURN_CLASS, Depot.Opened.class.getName(), "apicurio.registry.serde.validation-enabled", "false"))) {
            assertThat(route.deliver(opened, Depot.Opened.class)).isEqualTo(opened);
        }
    }

    @Test
    void aReturnClassThatNoFormatReadsIsLeftToTheDeserializer() {
        try (ConsumingChannel channel = new ConsumingChannel(
                Map.of("value.deserializer", LikeJsonSchema.class.getName(), RETURN_CLASS, URI.class.getName()))) {
            assertThat(channel.receive("urn:a".getBytes(UTF_8), URI.class)).isEqualTo(URI.create("urn:a"));
        }
    }

    @Test
    void aDamagedRecordIsTheEventsFaultDespiteConfluentsSpecificType() {
        try (ConsumingChannel channel = new ConsumingChannel(Map.of(
                "value.deserializer",
                LikeConfluent.class.getName(),
                "specific.protobuf.value.type",
                ParcelShipped.class.getName()))) {
            assertThat(channel.receive(Shop.parcel("1").toByteArray(), ParcelShipped.class))
                    .isEqualTo(Shop.parcel("1"));
            assertThatThrownBy(() -> channel.receive(new byte[] {10, 99}, ParcelShipped.class))
                    .isInstanceOf(OutboxPayloadException.class);
        }
    }

    /** The classes of descriptor.proto serve as examples of proto2. */
    @Test
    void aValueThatTheClassWouldDropIsRejected() {
        assertThatThrownBy(() -> protobuf.deserialize(new byte[] {4 << 3, 77}, FieldDescriptorProto.class))
                .hasMessageContainingAll("'label'", "FieldDescriptorProto.Label")
                .hasMessageNotContaining("77");
        assertThatThrownBy(() -> protobuf.deserialize(new byte[] {2 << 3, 1}, NamePart.class))
                .hasMessageContaining("name_part");
        byte[] lockerAndNeighbour = {2 << 3 | 2, 1, 'x', 3 << 3 | 2, 0};
        assertThatThrownBy(() -> protobuf.deserialize(lockerAndNeighbour, ParcelLeft.class))
                .hasMessageContainingAll("'neighbour'", "oneof");
    }

    /** Apicurio's deserializer for JSON Schema takes the same setting, and returns a generic value without it. */
    public static final class LikeJsonSchema implements Deserializer<Object> {

        private boolean specific;

        @Override
        public void configure(Map<String, ?> settings, boolean isKey) {
            specific = settings.containsKey(RETURN_CLASS);
        }

        @Override
        public Object deserialize(String topic, byte[] data) {
            String text = new String(data, UTF_8);
            return specific ? URI.create(text) : text;
        }
    }

    /** Confluent's classes are not on Maven Central. This one reports a damaged record as theirs does. */
    public static final class LikeConfluent implements Deserializer<Object> {

        private boolean specific;

        @Override
        public void configure(Map<String, ?> settings, boolean isKey) {
            specific = settings.containsKey("specific.protobuf.value.type");
        }

        @Override
        public Object deserialize(String topic, byte[] data) {
            try {
                return specific
                        ? ParcelShipped.parseFrom(data)
                        : DynamicMessage.parseFrom(ParcelShipped.getDescriptor(), data);
            } catch (IOException e) {
                throw specific ? new ConfigException("Cannot parse") : new IllegalArgumentException(e);
            }
        }
    }
}
