package org.eeoutbox.tests.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.RecordMetadata;
import org.eeoutbox.internal.consumer.RecordMetadata.Coordinates;
import org.eeoutbox.internal.consumer.RecordMetadata.Header;
import org.eeoutbox.spi.Upcaster;
import org.eeoutbox.testing.junit.OutboxTest;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What a record gets of a CloudEvent without a content type. Release 5 always read the envelope, and release 6 mostly the
 * data. The programs of both must keep working.
 */
@NullMarked
@OutboxTest(
        beans = EnvelopeOrDataTest.App.class,
        config = {
            "outbox.attempts.max=1",
            "mp.messaging.incoming.records.connector=smallrye-kafka",
            "outbox.consumer.records.id-header=id",
            "outbox.consumer.records.type-header=type"
        })
@Tag("full")
public class EnvelopeOrDataTest {

    public static class App {
        public record Heading(String id, String source, String type, String subject) {}

        public record Traced(String id, String source, String type, String traceparent) {}

        public record Mail(String id, String subject) {}

        public record Ticket(String id, String type, String subject) {}

        public record Transfer(String id, String source, String type, Integer amount) {}

        public record Reference(String id) {}

        public record Renamed(String type, Integer amount) {}

        @ApplicationScoped
        public static class SumToAmount implements Upcaster {
            @Override
            public String type() {
                return "Renamed";
            }

            @Override
            public int fromVersion() {
                return 1;
            }

            @Override
            public JsonObject upcast(JsonObject payload) {
                return Json.createObjectBuilder()
                        .add("amount", payload.getInt("sum"))
                        .build();
            }
        }

        @ApplicationScoped
        public static class Reader {
            @Incoming("records")
            public void on(@ConsumedEvent(type = "Heading") Heading event) {
                Effects.add(String.valueOf(event));
            }

            @Incoming("records")
            public void on(@ConsumedEvent(type = "Traced") Traced event) {
                Effects.add(String.valueOf(event));
            }

            @Incoming("records")
            public void on(@ConsumedEvent(type = "Mail") Mail event) {
                Effects.add(String.valueOf(event));
            }

            @Incoming("records")
            public void on(@ConsumedEvent(type = "Ticket") Ticket event) {
                Effects.add(String.valueOf(event));
            }

            @Incoming("records")
            public void on(@ConsumedEvent(type = "Transfer") Transfer event) {
                Effects.add(String.valueOf(event));
            }

            @Incoming("records")
            public void on(@ConsumedEvent(type = "Reference") Reference event) {
                Effects.add(String.valueOf(event));
            }

            @Incoming("records")
            public void on(@ConsumedEvent(type = "Renamed", version = 2) Renamed event) {
                Effects.add(String.valueOf(event));
            }
        }
    }

    @Inject
    @Any
    Instance<Object> beans;

    @BeforeEach
    void createEffects() {
        Effects.create();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "subject":"s","data":{"item":"tea"}       | Heading[id=e1, source=/erp, type=t, subject=s]
            "data":{"item":"tea"}                     | Heading[id=e1, source=/erp, type=t, subject=null]
            "data":{"id":"42","item":"tea"}           | Heading[id=e1, source=/erp, type=t, subject=null]
            "data":{}                                 | Heading[id=e1, source=/erp, type=t, subject=null]
            "data":null                               | Heading[id=e1, source=/erp, type=t, subject=null]
            "data":"plain text"                       | Heading[id=e1, source=/erp, type=t, subject=null]
            "data":[1,2]                              | Heading[id=e1, source=/erp, type=t, subject=null]
            "data_base64":"AAEC"                      | Heading[id=e1, source=/erp, type=t, subject=null]
            "time":"2026-01-01T00:00:00Z"             | Heading[id=e1, source=/erp, type=t, subject=null]
            "traceparent":"00","data":{"item":"tea"}  | Traced[id=e1, source=/erp, type=t, traceparent=00]
            "data":{"item":"tea"}                     | Traced[id=e1, source=/erp, type=t, traceparent=null]
            "data":{"item":"tea"}                     | Ticket[id=e1, type=t, subject=null]
            "data":"plain text"                       | Ticket[id=e1, type=t, subject=null]
            "subject":"s","data":{"item":"tea"}       | Mail[id=e1, subject=s]
            """)
    void aRecordOfAttributesGetsTheEnvelope(String members, String expected) {
        receive(expected.substring(0, expected.indexOf('[')), members);

        assertThat(Effects.all()).containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "data":{"id":"42","subject":"Hi"}                 | Mail[id=42, subject=Hi]
            "data":{"subject":"Hi"}                           | Mail[id=null, subject=Hi]
            "data":{"id":"42","to":"ann"}                     | Mail[id=42, subject=null]
            "data":{"id":"42","type":"bug","subject":"Hi"}    | Ticket[id=42, type=bug, subject=Hi]
            "data":{"id":"42","closedBy":"ann"}               | Ticket[id=42, type=null, subject=null]
            "data":{"id":"42","source":"web","type":"bug"}    | Heading[id=42, source=web, type=bug, subject=null]
            "data":{"amount":5}                               | Transfer[id=null, source=null, type=null, amount=5]
            "data":{"id":"42"}                                | Transfer[id=42, source=null, type=null, amount=null]
            "data":"{\\"amount\\":5}"                         | Transfer[id=null, source=null, type=null, amount=5]
            "data_base64":"eyJhbW91bnQiOjV9"                  | Transfer[id=null, source=null, type=null, amount=5]
            "data":{"schema":null,"payload":{"type":"bug"}}   | Ticket[id=null, type=bug, subject=null]
            "data":{"id":"42"}                                | Reference[id=42]
            "data":{"sum":5}                                  | Renamed[type=null, amount=5]
            """)
    void aRecordWhoseFieldsAreInTheDataGetsThem(String members, String expected) {
        receive(expected.substring(0, expected.indexOf('[')), members);

        assertThat(Effects.all()).containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource({"Mail", "Ticket", "Transfer"})
    void nullDataStaysATombstoneForARecordThatMayStandForTheData(String type) {
        receive(type, "\"data\":null");

        assertThat(Effects.all()).containsExactly("null");
    }

    @Test
    void unreadableDataIsNotReplacedWithTheEnvelope() {
        receive("Transfer", "\"data\":\"plain text\"");

        assertThat(errors()).singleElement().asString().contains("cannot be read as", "Transfer");
        assertThat(Effects.all()).isEmpty();
    }

    private void receive(String type, String members) {
        String event = "{\"specversion\":\"1.0\",\"id\":\"e1\",\"source\":\"/erp\",\"type\":\"t\"," + members + "}";
        List<Header> headers = List.of(new Header("id", "1".getBytes(UTF_8)), new Header("type", type.getBytes(UTF_8)));
        Envelope record = new Envelope(
                RecordMetadata.ofKafka(new Coordinates("shop", 0, 0, 0), "key", headers), event.getBytes(UTF_8));
        try (Nodes nodes = new Nodes(beans)) {
            nodes.start().receive("records", List.of(record));
            eventually().until(() -> !Effects.all().isEmpty() || !errors().isEmpty());
        }
    }

    private static List<String> errors() {
        return Effects.strings("SELECT error FROM outbox_quarantine");
    }
}
