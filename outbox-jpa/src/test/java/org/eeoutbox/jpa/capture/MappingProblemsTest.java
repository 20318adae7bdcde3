package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import jakarta.json.Json;
import jakarta.json.bind.annotation.JsonbTransient;
import java.net.URI;
import java.nio.CharBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.AggregateId;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.Sensitive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class MappingProblemsTest {

    private static final JsonbPayloadSerializer JSONB = new JsonbPayloadSerializer();

    public static class Fluent {
        private final String id = "s3cret";

        public String id() {
            return id;
        }
    }

    public static class Partly extends Fluent {
        public int total;
    }

    record Ignored(@JsonIgnore String pin) {}

    record WriteOnly(
            @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
            String pin) {}

    @JsonIgnoreProperties("pin")
    record Listed(String id, String pin) {}

    record Filtered(@JsonIgnoreProperties("pin") Object user) {}

    record Replaced(String pan) {
        @JsonValue
        String masked() {
            return "****";
        }
    }

    record Masked(String pan) {
        @Override
        public String pan() {
            return "*".repeat(pan.length());
        }
    }

    record SecretId(@AggregateId @Sensitive String iban) {}

    record Book(String isbn) {}

    public static class Card {
        String issuer;

        public String issuer() {
            return issuer;
        }
    }

    public static class Page extends ArrayList<String> {
        private static final long serialVersionUID = 1;

        public int total;
    }

    record Holder(List<Object> parts) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    public static class Complete {
        transient int hash;

        @JsonIgnore
        @JsonbTransient
        public String pin;

        boolean isOpen;
        URI url;

        public boolean isOpen() {
            return isOpen;
        }

        public URI getURL() {
            return url;
        }
    }

    static Stream<Arguments> problems() {
        return Stream.of(
                Arguments.of(new Filtered(null), "Filtered.user", "@JsonbTransient"),
                Arguments.of(new Replaced("s3cret"), "Replaced.pan", "@JsonbTypeSerializer"),
                Arguments.of(new Card(), "[issuer]", "public getters"),
                Arguments.of(new Page(), "omits total", "Use a record"),
                Arguments.of(Pattern.compile("s3cret"), "Pattern", "Use a String"),
                Arguments.of(new Fluent(), "[id] of " + Fluent.class.getName(), "public getters"),
                Arguments.of(new Partly(), "[id] of " + Partly.class.getName(), "public getters"),
                Arguments.of(CharBuffer.wrap("s3cret"), "CharBuffer", "Use a String"),
                Arguments.of(new Ignored("s3cret"), "Ignored.pin", "@JsonbTransient"),
                Arguments.of(new WriteOnly("s3cret"), "WriteOnly.pin", "@JsonbTransient"),
                Arguments.of(new Listed("1", "s3cret"), "Listed.pin", "@JsonbTransient"));
    }

    @ParameterizedTest
    @MethodSource("problems")
    void oneWarningNamesTheClassAndTheFix(Object part, String cause, String fix) {
        assertThat(warningsOfTwoEvents(part))
                .singleElement()
                .asString()
                .contains("OUTBOX-108", cause, fix)
                .doesNotContain("s3cret");
    }

    @ParameterizedTest
    @MethodSource("problems")
    void strictModeRefuses(Object part, String cause, String fix) {
        Protection strict = new Protection(JSONB, Optional.empty(), true);
        assertThatThrownBy(() -> strict.check(part.getClass())).isInstanceOf(OutboxConfigurationException.class);
        assertThatThrownBy(() -> strict.serializerOf(new Holder(List.of(part))))
                .isInstanceOf(OutboxPayloadException.class)
                .hasMessageContainingAll(cause, fix, "outbox.payload.strict");
    }

    @Test
    void anAccessorThatMasksItsFieldIsReported() {
        assertThat(warningsOfTwoEvents(new Masked("s3cret")))
                .singleElement()
                .asString()
                .contains("Masked.pan", "constructor")
                .doesNotContain("s3cret");
    }

    @Test
    void aSensitiveAggregateIdIsReported() {
        assertThatThrownBy(() -> new Protection(JSONB, Optional.empty(), true).check(SecretId.class))
                .hasMessageContaining("clear text");
    }

    @Test
    void completeClassesCauseNoWarning() {
        assertThat(warningsOfTwoEvents(
                        new Complete(),
                        new Book("978"),
                        Duration.ZERO,
                        URI.create("urn:a"),
                        Thread.State.NEW,
                        new byte[1],
                        Json.createObjectBuilder().add("a", "b").add("n", 1).build()))
                .isEmpty();
    }

    private static List<String> warningsOfTwoEvents(Object... parts) {
        List<String> warnings = new ArrayList<>();
        Logger log = Logger.getLogger("org.eeoutbox.capture");
        log.setFilter(line -> !warnings.add(new SimpleFormatter().formatMessage(line)));
        try {
            Protection protection = new Protection(JSONB, Optional.empty());
            protection.serializerOf(new Holder(List.of(parts)));
            protection.serializerOf(new Holder(List.of(parts)));
        } finally {
            log.setFilter(null);
        }
        return warnings;
    }
}
