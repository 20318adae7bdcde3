package org.eeoutbox.jpa.capture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.SmallRyeConfigBuilder;
import jakarta.json.bind.adapter.JsonbAdapter;
import jakarta.json.bind.annotation.JsonbCreator;
import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbNumberFormat;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.annotation.JsonbTypeAdapter;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import org.eeoutbox.jpa.capture.formatted.OnPackage;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A class gets a warning exactly if nodes with different default locales disagree about its payload. */
@NullMarked
@Tag("smoke")
public class FormatLocaleTest {

    private static final BigDecimal TOTAL = new BigDecimal("19.99");

    private final Logger log = Logger.getLogger("org.eeoutbox.capture");
    private final List<String> warnings = new ArrayList<>();
    private final Protection strict = new Protection(new JsonbPayloadSerializer(), Optional.empty(), true);

    public record OnComponent(@JsonbNumberFormat("#0.00") BigDecimal total) {}

    public static class OnField {
        @JsonbNumberFormat("#0.00")
        public double total = 19.99;
    }

    public static class OnGetter {
        @JsonbNumberFormat
        public double getTotal() {
            return 19.99;
        }
    }

    public static class OnSetter {
        public double total = 19.99;

        @JsonbNumberFormat("#0.00")
        public void setTotal(double total) {
            this.total = total;
        }
    }

    public static class OnParameter {
        public final double total;

        @JsonbCreator
        public OnParameter(@JsonbProperty("total") @JsonbNumberFormat("#0.00") double total) {
            this.total = total;
        }
    }

    @JsonbNumberFormat("#0.00")
    public static class OnType {
        public double total = 19.99;
    }

    public static class Inherited extends OnType {}

    public record Nested(List<OnField> parts) {}

    public record Untyped(Object part) {}

    public static class InMap {
        @JsonbNumberFormat("#0.00")
        public Map<String, BigDecimal> total = Map.of("net", TOTAL);
    }

    public record WithLocale(
            @JsonbNumberFormat(value = "#0.00", locale = "en")
            BigDecimal total) {}

    @JsonbNumberFormat("#0.00")
    public static class Overridden {
        @JsonbNumberFormat(value = "#0.00", locale = "en")
        public double total = 19.99;

        public String currency = "EUR";
    }

    public static class Plain {
        public double total = 19.99;
    }

    /** The annotation applies neither to inherited properties nor to those of a part. */
    @JsonbNumberFormat("#0.00")
    public static class WithoutOwnNumbers extends Plain {
        public Plain part = new Plain();
    }

    public static class Unused {
        @JsonbTransient
        public OnField hidden = new OnField();

        @JsonbNumberFormat("#0.00")
        public List<BigDecimal> totals = List.of(TOTAL);

        @JsonbNumberFormat("#0.00")
        @JsonbTypeAdapter(AsText.class)
        public BigDecimal total = TOTAL;
    }

    public static class AsText implements JsonbAdapter<BigDecimal, String> {
        @Override
        public String adaptToJson(BigDecimal number) {
            return number.toString();
        }

        @Override
        public BigDecimal adaptFromJson(String text) {
            return new BigDecimal(text);
        }
    }

    /** Unlike Johnzon, Yasson does not use the default locale for dates. */
    public record NamedMonth(@JsonbDateFormat("d MMMM yyyy") LocalDate day) {}

    @BeforeEach
    void listen() {
        log.setFilter(line -> !warnings.add(new SimpleFormatter().formatMessage(line)));
    }

    @AfterEach
    void stopListening() {
        log.setFilter(null);
    }

    static Stream<Object> dependent() {
        return Stream.of(
                new OnComponent(TOTAL),
                new OnField(),
                new OnGetter(),
                new OnSetter(),
                new OnParameter(19.99),
                new OnType(),
                new Inherited(),
                new OnPackage(),
                new Nested(List.of(new OnField())),
                new InMap());
    }

    @ParameterizedTest
    @MethodSource("dependent")
    void aFormatThatFollowsTheJvmIsRefused(Object event) {
        assertThat(dependsOnLocale(event)).isTrue();

        assertThatThrownBy(() -> deploy(event.getClass())).hasMessageContainingAll(".total", "locale = \"en\"");
        assertThat(warnings).isEmpty();
    }

    static Stream<Object> independent() {
        return Stream.of(
                new WithLocale(TOTAL),
                new Overridden(),
                new WithoutOwnNumbers(),
                new Unused(),
                new NamedMonth(LocalDate.EPOCH));
    }

    @ParameterizedTest
    @MethodSource("independent")
    void otherFormatsCauseNoWarning(Object event) {
        assertThat(dependsOnLocale(event)).isFalse();

        deploy(event.getClass());
        fire(event);

        assertThat(warnings).isEmpty();
    }

    @Test
    void aClassThatOnlyAValueShowsIsReportedWhenItIsFired() {
        fire(new Untyped(new OnField()));

        assertThat(warnings).anyMatch(warning -> warning.contains("OnField.total") && warning.contains("locale = "));
    }

    @Test
    void storedPayloadsAreStillReadInTheDefaultLocale() {
        OnComponent event = new OnComponent(TOTAL);

        assertThat(in(Locale.GERMANY, () -> write(event))).isEqualTo("{\"total\":\"19,99\"}");
        assertThat(in(Locale.GERMANY, () -> read("{\"total\":\"19,99\"}", OnComponent.class)))
                .isEqualTo(event);
    }

    private void deploy(Class<?> eventClass) {
        strict.check(eventClass);
        strict.writtenParts(new SmallRyeConfigBuilder().build()).checkClass(eventClass);
    }

    private void fire(Object event) {
        strict.serializerOf(event).serialize(event);
        strict.written(event, strict.classesOf(event));
    }

    private static boolean dependsOnLocale(Object event) {
        String english = in(Locale.US, () -> write(event));
        if (!english.equals(in(Locale.GERMANY, () -> write(event)))) {
            return true;
        }
        // A format on a setter or a parameter affects only reading.
        Object copy = in(Locale.GERMANY, () -> read(english, event.getClass()));
        return !english.equals(in(Locale.US, () -> write(copy)));
    }

    private static String write(Object event) {
        return new String(new JsonbPayloadSerializer().serialize(event), UTF_8);
    }

    private static Object read(String json, Class<?> type) {
        return new JsonbPayloadSerializer().deserialize(json.getBytes(UTF_8), type);
    }

    private static <T> T in(Locale locale, Supplier<T> work) {
        Locale before = Locale.getDefault();
        Locale.setDefault(locale);
        try {
            return work.get();
        } finally {
            Locale.setDefault(before);
        }
    }
}
