package org.eeoutbox.relay.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.RecordMetadata;
import org.eeoutbox.internal.consumer.RecordMetadata.Coordinates;
import org.eeoutbox.internal.consumer.RecordMetadata.Header;
import org.eeoutbox.relay.delivery.park.ParkedCopy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ForeignFormatTest {

    private static final ForeignFormat BY_ID = new ForeignFormat("orders", Map.of("id", "id"), Optional.empty());

    private static Envelope record(byte[] key, String header, byte[] value) {
        return new Envelope(
                RecordMetadata.ofKafka(new Coordinates("shop", 3, 5, 0), key, List.of(new Header(header, value))),
                null);
    }

    private static Envelope parked(Envelope event) {
        OutboxMessage copy = ParkedCopy.of("orders@billing", event, Map.entry(ParkedCopy.METHOD, "on"));
        return ParkedCopy.restore(copy, false);
    }

    private static String unwrapped(String written) {
        return ConnectJson.unwrap(written.getBytes(UTF_8))
                .map(bytes -> new String(bytes, UTF_8))
                .orElse(null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"schema":{"type":"string"},"payload":"{\\"é\\": 1}"}        | {"é": 1}
            {"schema":{"type":"struct"},"payload":{"total":1.10}}        | {"total":1.10}
            {"schema":{"type":"int64"},"payload":42}                     | 42
            {"schema":{"type":"bytes"},"payload":"e30="}                 | {}
            {"schema":null,"payload":"7"}                                | 7
            "{\\"a\\":1}"                                                | {"a":1}
            {"schema":{"type":"string","optional":true},"payload":null}  |
            null                                                         |
            """)
    void whatTheConverterHasWrittenIsUnwrapped(String written, String plain) {
        assertThat(unwrapped(written)).isEqualTo(plain);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{\"a\":1}",
                "{\"schema\":\"v2\",\"payload\":1}",
                "{\"schema\":{\"type\":\"string\"},\"payload\":\"a\",\"more\":1}",
                "{\"schema\":{\"type\":\"bytes\"},\"payload\":\"?\"}",
                "{\"schema\":",
                "\"a\",\"b\"",
                "\"a\" b",
                "nullable"
            })
    void anythingElseStaysAsItIs(String written) {
        assertThat(unwrapped(written)).isEqualTo(written);
    }

    @Test
    void binaryIdsDoNotCollideAlsoAfterParking() {
        Envelope first = BY_ID.identify(record(null, "id", new byte[] {-1}));

        assertThat(first.metadata().id()).isEqualTo("/w==");
        assertThat(BY_ID.identify(parked(first)).metadata().id()).isEqualTo("/w==");
        assertThat(BY_ID.identify(record(null, "id", new byte[] {-2}))
                        .metadata()
                        .id())
                .isEqualTo("/g==");
        assertThat(BY_ID.identify(record(null, "id", new byte[] {0, 7}))
                        .metadata()
                        .id())
                .isEqualTo("AAc=");
    }

    @Test
    void aBinaryKeyComesBackFromParkingAndThroughEveryView() {
        byte[] key = {-1, 0};

        EventMetadata metadata = WithTenant.of(parked(record(key, "outbox.key", new byte[] {'x'})), "acme")
                .metadata()
                .withAttempt(2, true);

        assertThat(metadata.keyBytes().orElseThrow()).isEqualTo(key);
        assertThat(metadata.key()).contains("/wA=");
        assertThat(metadata.topic()).contains("shop");
        assertThat(metadata.partition()).hasValue(3);
        assertThat(metadata.offset()).hasValue(5);
    }

    @Test
    void onlyACloudEventDoesWithoutTheHeader() {
        Envelope cloudEvent = new Envelope(EventMetadata.of(Map.of("specversion", "1.0", "id", "7"), Map.of()), null);
        Envelope withMessageId = new Envelope(EventMetadata.of(Map.of("id", "7"), Map.of("id", " ")), null);

        assertThat(BY_ID.open(BY_ID.identify(cloudEvent)).metadata().id()).isEqualTo("7");
        assertThatThrownBy(() -> BY_ID.open(BY_ID.identify(withMessageId))).hasMessageContaining("has no header 'id'");
    }

    @Test
    void aHeaderWithThePrefixOfAnAttributeSurvivesParking() {
        ForeignFormat byType = new ForeignFormat("orders", Map.of("type", "ce_type"), Optional.of(false));

        Envelope copy = parked(byType.identify(record(null, "ce_type", "paid".getBytes(UTF_8))));

        assertThat(byType.open(byType.identify(copy)).metadata().type()).isEqualTo("paid");
    }

    @Test
    void aTestCanDescribeARecord() {
        EventMetadata metadata = EventMetadata.of(Map.of("id", "1"), Map.of())
                .withAttempt(2, true)
                .withRecord("shop", 3, 5, "é");

        assertThat(metadata.id()).isEqualTo("1");
        assertThat(metadata.attempt()).isEqualTo(2);
        assertThat(metadata.keyBytes().orElseThrow()).isEqualTo("é".getBytes(UTF_8));
        assertThat(metadata.offset()).hasValue(5);
    }
}
