package org.eeoutbox.relay.delivery.park;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.BrokerRecord;
import org.eeoutbox.internal.consumer.Envelope;
import org.junit.jupiter.api.Test;

/** What a copy's headers and columns say about its event. */
class ParkedCopyHeadersTest {

    private static final Map.Entry<String, String> METHOD = entry(ParkedCopy.METHOD, "shop.Billing.on");

    private record KafkaRecord(Optional<String> key, Map<String, String> details)
            implements EventMetadata, BrokerRecord {
        @Override
        public Optional<String> attribute(String name) {
            return Optional.empty();
        }

        @Override
        public Optional<String> header(String name) {
            return Optional.empty();
        }
    }

    private static OutboxMessage copy(Map<String, String> attributes, Map<String, String> headers) {
        return ParkedCopy.of("orders@billing", new Envelope(EventMetadata.of(attributes, headers), null), METHOD);
    }

    private static OutboxMessage copyFor(String purpose, String value) {
        Envelope event = new Envelope(EventMetadata.of(Map.of(), Map.of()), null);
        return ParkedCopy.of("orders@billing", event, entry(purpose, value));
    }

    @Test
    void aRecordIsParkedUnderItsKeyWithItsPlace() {
        KafkaRecord record = new KafkaRecord(Optional.of("7"), Map.of("offset", "5"));

        OutboxMessage copy = ParkedCopy.of("orders@billing", new Envelope(record, null), METHOD);

        assertThat(copy.aggregateId()).isEqualTo("7");
        assertThat(copy.headers()).containsEntry("outbox.offset", "5");
        assertThat(copy.payload()).isEmpty();
    }

    @Test
    void theColumnsTakeOnlyWhatFits() {
        String tooLong = "x".repeat(OutboxMessage.MAX_CONTENT_TYPE + 1);
        OutboxMessage plain = copy(Map.of("schemaversion", "3"), Map.of("content-type", "text/plain"));
        OutboxMessage odd = copy(Map.of("schemaversion", "0", "datacontenttype", tooLong), Map.of());

        assertThat(plain.version()).isEqualTo(3);
        assertThat(plain.contentType()).isEqualTo("text/plain");
        assertThat(ParkedCopy.restore(plain, false).metadata().attribute("datacontenttype"))
                .contains("text/plain");
        assertThat(odd.version()).isEqualTo(1);
        assertThat(ParkedCopy.restore(odd, false).metadata().attribute("datacontenttype"))
                .contains(tooLong);
    }

    @Test
    void aHeaderWithoutANameComesBack() {
        assertThat(ParkedCopy.metadata(copy(Map.of(), Map.of("", "x")).headers())
                        .headers())
                .containsEntry("", "x");
    }

    @Test
    void aPayloadThatIsNotBytesIsRefused() {
        Envelope event = new Envelope(EventMetadata.of(Map.of(), Map.of()), 7);

        assertThatThrownBy(() -> ParkedCopy.of("orders@billing", event, METHOD))
                .hasMessageContaining("java.lang.Integer, which cannot be stored");
    }

    @Test
    void onlyAfterASkipIsThePredecessorLeftOut() {
        OutboxMessage copy = copy(Map.of("sequence", "3", "previoussequence", "2"), Map.of());

        assertThat(ParkedCopy.restore(copy, false).metadata().attributes())
                .containsOnlyKeys("sequence", "previoussequence");
        assertThat(ParkedCopy.restore(copy, true).metadata().attributes()).containsOnlyKeys("sequence");
    }

    @Test
    void anUnknownTypeIsOwedOnlyToConsumersThatWereAddedSince() {
        OutboxMessage unknown = copyFor(ParkedCopy.UNKNOWN_TO, ParkedCopy.names(List.of("billing", "a,b")));

        assertThat(List.of("billing", "a,b", "a", "audit"))
                .filteredOn(consumer -> ParkedCopy.mayBeOwedTo(unknown, consumer, false))
                .containsExactly("a", "audit");
        assertThat(List.of(copyFor(ParkedCopy.METHOD, "shop.Billing.on"), copyFor(ParkedCopy.TAKEN_BY, "mail")))
                .noneMatch(copy -> ParkedCopy.mayBeOwedTo(copy, "audit", true));
    }

    @Test
    void aCopyThatNamesNoPurposeIsOwedWhereUnknownTypesFail() {
        OutboxMessage released = OutboxMessage.about("order", "7").type("paid").build();

        assertThat(ParkedCopy.mayBeOwedTo(released, "audit", true)).isTrue();
        assertThat(ParkedCopy.mayBeOwedTo(released, "audit", false)).isFalse();
    }

    @Test
    void aCopyForAnotherConsumerIsNotHandedOnAgain() {
        OutboxMessage copy =
                ParkedCopy.forAnother(copyFor(ParkedCopy.UNKNOWN_TO, "billing"), "orders@audit", "shop.Audit.on");

        assertThat(copy.channel()).contains("orders@audit");
        assertThat(ParkedCopy.mayBeOwedTo(copy, "mail", true)).isFalse();
    }

    @Test
    void halfOfASurrogatePairIsReplaced() {
        assertThat(copy(Map.of(), Map.of("name", "a\ud800")).headers()).containsEntry("name", "a?");
    }

    @Test
    void theEarlierReleasesIdCoversChannelSourceAndId() {
        assertThat(CopyId.inEarlierRelease(copy(Map.of("source", "/shop", "id", "7"), Map.of())))
                .contains(UUID.nameUUIDFromBytes("orders@billing\n/shop\n7".getBytes(StandardCharsets.UTF_8)));
    }
}
