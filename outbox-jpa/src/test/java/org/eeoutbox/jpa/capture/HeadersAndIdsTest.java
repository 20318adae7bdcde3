package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;
import org.eeoutbox.AggregateId;
import org.eeoutbox.EventHeader;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;
import org.eeoutbox.jpa.capture.metadata.EventHeaders;
import org.eeoutbox.jpa.capture.metadata.HeaderProviders;
import org.eeoutbox.jpa.payload.SizeLimit;
import org.eeoutbox.spi.HeaderProvider;
import org.eeoutbox.spi.broker.CloudEventAttributes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeadersAndIdsTest {

    @Outboxed(aggregate = "order", type = "t")
    interface Order {
        @AggregateId
        default String id() {
            return "1";
        }
    }

    record Code(String value) {}

    record Wrapped(Code code) {}

    record Line(Code order, int number) {
        @AggregateId
        String key() {
            return order.value() + "/" + number;
        }
    }

    record Pair(String left, String right) {}

    record Endless(Endless next) {}

    record Iban(@Sensitive String value) {}

    @Outboxed(aggregate = "order", type = "t")
    record ByWrapper(@AggregateId Wrapped id) {}

    record Placed(
            @EventHeader(extension = true) Code tenantId,
            @EventHeader("due-on") LocalDate due,
            @EventHeader String note)
            implements Order {
        @Override
        public LocalDate due() {
            return due;
        }

        @EventHeader
        boolean isUrgent() {
            return true;
        }
    }

    private static OutboxMessage message(Object event) {
        return new EventTypes(List.of(), new SmallRyeConfigBuilder().build())
                .of(event)
                .orElseThrow()
                .message(event, new JsonbPayloadSerializer());
    }

    private static OutboxMessage.Builder builder() {
        return OutboxMessage.about("order", "1").type("t").channel("orders");
    }

    @Test
    void unwrapsValueObjects() {
        record ByLine(@AggregateId Line id) {}

        assertThat(message(new ByWrapper(new Wrapped(new Code("A7")))).aggregateId())
                .isEqualTo("A7");
        assertThat(AggregateIdAccessor.of(ByLine.class).idOf(new ByLine(new Line(new Code("A7"), 2))))
                .isEqualTo("A7/2");
    }

    @Test
    void aCharSequenceKeepsItsOwnText() {
        record ByText(@AggregateId StringBuilder id) {}

        assertThat(AggregateIdAccessor.of(ByText.class).idOf(new ByText(new StringBuilder("A7"))))
                .isEqualTo("A7");
    }

    @Test
    void aMissingIdSuggestsAFlush() {
        assertThatThrownBy(() -> message(new ByWrapper(null))).hasMessageContaining("em.flush()");
        assertThatThrownBy(() -> message(new ByWrapper(new Wrapped(new Code(null)))))
                .hasMessageContaining("em.flush()");
    }

    @ParameterizedTest
    @CsvSource({"pair, one @AggregateId member", "endless, 5 levels", "iban, clear text", "optional, java.util.Optional"
    })
    void refusesOtherIds(String member, String reason) {
        record Ids(Pair pair, Endless endless, Iban iban, Optional<String> optional) {}

        assertThatThrownBy(() -> AggregateIdAccessor.of(Ids.class, member, "key"))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void readsTheHeadersOfASubtype() {
        OutboxMessage message = message(new Placed(new Code("Müller"), LocalDate.of(2026, 1, 2), null));

        assertThat(message.headers())
                .containsAllEntriesOf(Map.of("tenantid", "Müller", "due-on", "2026-01-02", "urgent", "true"))
                .doesNotContainKey("note");
        assertThat(message.extensions()).isEqualTo(Map.of("tenantid", "Müller"));
    }

    @Test
    void refusesSensitiveHeaders() {
        record Direct(@EventHeader @Sensitive String iban) {}
        record Inside(@EventHeader Iban iban) {}
        @Sensitive
        record Whole(@EventHeader String iban) {}

        Stream.of(Direct.class, Inside.class, Whole.class, ByGetter.class).forEach(type -> refused(type, "clear text"));
    }

    record ByGetter(@Sensitive String iban) {
        @EventHeader
        public String getIban() {
            return iban;
        }
    }

    @Test
    void refusesInvalidHeaders() {
        record Attribute(@EventHeader("ce_id") String value) {}
        record Reserved(@EventHeader("outbox_subtype") String value) {}
        record Dashed(
                @EventHeader(value = "tenant-id", extension = true)
                String value) {}
        record Twice(
                @EventHeader String one, @EventHeader("one") String two) {}
        record Many(@EventHeader List<String> values) {}

        refused(Attribute.class, "'ce_id'");
        refused(Reserved.class, "reserved");
        refused(Dashed.class, "lower-case letters and digits");
        refused(Twice.class, "one and two");
        refused(Many.class, "java.util.List");
    }

    private static void refused(Class<?> type, String reason) {
        assertThatThrownBy(() -> new EventHeaders(type))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContainingAll(type.getName(), reason);
    }

    @Test
    void noExtensionReplacesABuiltInAttribute() {
        List<String> names = new ArrayList<>();
        OutboxEvent event = new OutboxEvent(
                new UUID(0, 1), builder().build(), OptionalLong.of(1), OptionalLong.of(0), Instant.EPOCH, 0, 1);
        new CloudEventAttributes("/shop").forEach(event, (name, value) -> names.add(name));

        assertThat(names).isNotEmpty().allSatisfy(name -> {
            assertThatThrownBy(() -> builder().extension(name, "x")).hasMessageContaining("built-in");
            assertThat(builder()
                            .header(name, "x")
                            .header("outbox_extensions", name)
                            .build()
                            .extensions())
                    .isEmpty();
        });
    }

    @Test
    void extensionsAreStoredAsHeadersThatAnyRelayAccepts() {
        OutboxMessage.Builder read = builder();
        builder().extension("a", "1").extension("b", "2").build().headers().forEach(read::header);

        assertThat(read.build().extensions()).isEqualTo(Map.of("a", "1", "b", "2"));
    }

    @Test
    void limitsTheValueOfAnExtension() {
        String large = "x".repeat(30_000);
        SizeLimit.check(builder().header("a", large).build(), 100);

        assertThatThrownBy(() -> SizeLimit.check(builder().extension("a", large).build(), 100))
                .isInstanceOf(OutboxPayloadException.class);
        assertThatThrownBy(() -> builder().extension("a", "two\nlines")).hasMessageContaining("control character");
    }

    @Test
    void providersAddOnlyWhatIsMissing() {
        OutboxMessage.Builder own = builder()
                .version(2)
                .unordered()
                .availableAt(Instant.EPOCH)
                .json("{}")
                .contentType("text/plain")
                .header("user", "own");
        HeaderProviders providers = new HeaderProviders(List.of(
                message -> Map.of("user", "context", "tenant", "acme"),
                message -> Collections.singletonMap("none", null)));

        assertThat(providers.addTo(own.build()))
                .isEqualTo(own.header("tenant", "acme").build());
    }

    @Test
    void aFailingProviderRefusesTheEvent() {
        HeaderProvider failing = message -> {
            throw new IllegalStateException("secret");
        };
        HeaderProviders conflicting =
                new HeaderProviders(List.of(message -> Map.of("a", "1"), message -> Map.of("a", "2")));

        assertThatThrownBy(() ->
                        new HeaderProviders(List.of(failing)).addTo(builder().build()))
                .isInstanceOf(OutboxMessageException.class)
                .hasMessageNotContaining("secret")
                .hasRootCauseMessage("secret");
        assertThatThrownBy(() -> conflicting.addTo(builder().build())).hasMessageContaining("'a' a different value");
    }
}
