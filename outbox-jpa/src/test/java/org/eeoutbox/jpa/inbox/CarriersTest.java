package org.eeoutbox.jpa.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.jpa.inbox.transport.Carriers;
import org.junit.jupiter.api.Test;

/** A map among a method's arguments may be the message's body, so it counts only if the transport has no id. */
class CarriersTest {

    private static final Map<String, String> BODY = Map.of("ce_id", "body", "ce_outboxtenant", "globex", "user", "eve");

    @Test
    void aBodyAddsNothingToARecordThatHasAnId() {
        EventMetadata event = metadata(BODY, kafkaRecord("ce_id", "7")).orElseThrow();

        assertThat(event.attribute("id")).contains("7");
        assertThat(event.tenant()).isEmpty();
        assertThat(event.header("user")).isEmpty();
    }

    @Test
    void aBodyDoesNotReplaceTheMetadataThatFollowsIt() {
        EventMetadata own = EventMetadata.of(Map.of("id", "7"), Map.of());

        assertThat(metadata(BODY, own)).containsSame(own);
    }

    @Test
    void aMapStandsInForARecordWithoutAnId() {
        EventMetadata event = metadata(BODY, kafkaRecord("user", "ann")).orElseThrow();

        assertThat(event.attribute("id")).contains("body");
        assertThat(event.header("user")).contains("ann");
    }

    @Test
    void withoutAnyIdOnlyTheRecordsHeadersCount() {
        EventMetadata event =
                metadata(Map.of("region", "eu"), kafkaRecord("user", "ann")).orElseThrow();

        assertThat(event.header("user")).contains("ann");
        assertThat(event.header("region")).isEmpty();
    }

    @Test
    void aReceivedEventAndAPayloadHaveNoMetadata() {
        assertThat(metadata(ReceivedEvent.of("7"), "text")).isEmpty();
    }

    private static Optional<EventMetadata> metadata(Object... arguments) {
        return new Carriers(Stream.of(arguments)).metadata();
    }

    private static ConsumerRecord<String, String> kafkaRecord(String header, String value) {
        ConsumerRecord<String, String> received = new ConsumerRecord<>("orders", 0, 0, "42", "{}");
        received.headers().add(header, value.getBytes(UTF_8));
        return received;
    }
}
