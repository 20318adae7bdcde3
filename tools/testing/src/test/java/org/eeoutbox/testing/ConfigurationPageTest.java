package org.eeoutbox.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Quantities;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.IsolationSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Holds docs/reference/configuration.md against the table of settings, and against the code that reads the settings of capture, relay and consumers. */
class ConfigurationPageTest {

    private static final Path DOCS = Path.of("../../docs");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(outbox\\.[^`]+)` \\|([^|]*)\\|(.*)\\|$");
    private static final Pattern DEFAULT = Pattern.compile("^ `(?!outbox\\.)([^`]+)`");
    private static final Pattern RANGE = Pattern.compile("From `([^`]+)` to `([^`]+)`");

    /** Their lower limit is another setting, or their row refers to another. */
    private static final Pattern DEPENDENT = Pattern.compile(".*(max-delay|send-timeout|>\\.attempts\\..*)");

    /** Other classes read these, when they need them. */
    private static final Set<String> READ_ELSEWHERE = Set.of(
            "outbox.relay",
            "outbox.consumer.<channel>.attempts.max",
            "outbox.kafka.shared-login",
            "outbox.messaging.strict",
            "outbox.messaging.derived-names",
            "outbox.testing.parking",
            "outbox.payload.strict",
            "outbox.payload.strict-consumers",
            "outbox.payload.encrypt-siblings",
            "outbox.inbox.redelivery-horizon",
            "outbox.inbox.<consumer>.order",
            "outbox.external.publication");

    record Row(String documented, String fallback, String meaning) {
        String key() {
            return documented.replaceAll("<\\w+>", "orders");
        }

        @Override
        public String toString() {
            return documented;
        }
    }

    static Stream<Row> rows() throws IOException {
        return ROW.matcher(Files.readString(DOCS.resolve("reference/configuration.md")))
                .results()
                .map(row -> new Row(row.group(1), row.group(2), row.group(3)));
    }

    static Stream<Row> withDefaults() throws IOException {
        return rows().filter(
                        row -> DEFAULT.matcher(row.fallback()).find() && !READ_ELSEWHERE.contains(row.documented()));
    }

    static Stream<Row> withRanges() throws IOException {
        return rows().filter(row -> RANGE.matcher(row.meaning()).find());
    }

    /** The resource adapter's keys have their own page. */
    @Test
    void theManualHasExactlyTheKeysOfTheTable() throws IOException {
        Stream<String> ofAdapter = Pattern.compile("(?m)(?<=^\\| `|`, `)outbox\\.cdc\\.[a-z-]+")
                .matcher(Files.readString(DOCS.resolve("topics/cdc.md")))
                .results()
                .map(MatchResult::group);

        assertThat(Stream.concat(settingRows().map(Row::documented), ofAdapter))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Setting.values()).map(Setting::key).toList());
    }

    @Test
    void theManualListsExactlyTheGeneralKeys() throws IOException {
        Stream<String> listed = Pattern.compile("(?m)^- .*")
                .matcher(Files.readString(DOCS.resolve("reference/configuration.md")))
                .results()
                .flatMap(item -> Pattern.compile("outbox\\.consumer\\.[a-z.-]+")
                        .matcher(item.group())
                        .results())
                .map(MatchResult::group);

        assertThat(listed)
                .containsExactlyInAnyOrderElementsOf(Setting.general().stream()
                        .map(each -> each.key(Setting.ALL_CHANNELS))
                        .toList());
    }

    static Stream<Row> settingRows() throws IOException {
        return rows().filter(row -> !row.documented().matches("outbox\\.(cdc|event)\\..*"));
    }

    @ParameterizedTest
    @MethodSource("settingRows")
    void aRowHasTheDefaultAndTheRangeOfTheTable(Row row) {
        Setting setting = Stream.of(Setting.values())
                .filter(each -> each.key().equals(row.documented()))
                .findFirst()
                .orElseThrow();
        Matcher range = RANGE.matcher(row.meaning());

        assertThat(valueIn(row.fallback()))
                .isEqualTo(new ConfigReader(config(Map.of()))
                        .get(setting, "orders")
                        .text());
        if (range.find()) {
            assertThat(List.of(range.group(1), range.group(2))).containsExactly(setting.min(), setting.max());
        } else if (DEPENDENT.matcher(row.documented()).matches()) {
            assertThat(row.meaning()).containsAnyOf("at most `" + setting.max() + "`", "The same for");
        } else {
            assertThat(setting.max()).as("an undocumented limit").isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("withDefaults")
    void settingTheDocumentedDefaultChangesNothing(Row row) throws ReflectiveOperationException {
        assertThat(read(Map.of(row.key(), valueIn(row.fallback())))).isEqualTo(read(Map.of()));
        assertThat(isRead(row.key())).as("the key has an effect").isTrue();
    }

    @ParameterizedTest
    @MethodSource("withRanges")
    void exactlyTheDocumentedRangeIsValid(Row row) throws ReflectiveOperationException {
        Matcher range = RANGE.matcher(row.meaning());
        assertThat(range.find()).isTrue();

        assertThat(read(Map.of(row.key(), range.group(1)))).isNotEqualTo(read(Map.of(row.key(), range.group(2))));
        for (String outside : List.of(plus(range.group(1), -1), plus(range.group(2), 1))) {
            assertThatThrownBy(() -> read(Map.of(row.key(), outside)))
                    .as(outside)
                    .isInstanceOf(OutboxConfigurationException.class)
                    .hasMessageContaining(row.key());
        }
    }

    /** Returns the default in a table's cell, which is empty if it follows from other settings. */
    private static String valueIn(String cell) {
        Matcher value = DEFAULT.matcher(cell);
        return value.find() ? value.group(1) : "";
    }

    private static Config config(Map<String, String> values) {
        return new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(values, "test", 100))
                .build();
    }

    private static boolean isRead(String key) throws ReflectiveOperationException {
        try {
            return !read(Map.of(key, "other")).equals(read(Map.of()));
        } catch (OutboxConfigurationException e) {
            return true;
        }
    }

    private static String plus(String quantity, int steps) {
        if (quantity.endsWith("%")) {
            return plus(quantity.replace("%", ""), steps) + "%";
        }
        if (quantity.matches("\\d+(GiB)?")) {
            long unit = quantity.endsWith("GiB") ? 1L << 30 : 1;
            return Long.toString(Long.parseLong(quantity.replace("GiB", "")) * unit + steps);
        }
        return Quantities.duration(quantity).plusNanos(steps * 1_000L).toString();
    }

    private static List<Object> read(Map<String, String> values) throws ReflectiveOperationException {
        Config config = config(values);
        ConfigReader reader = new ConfigReader(config);
        ConsumerSettings.OnFailure onFailure = reader.get(Setting.CONSUMER_ON_FAILURE, Setting.ALL_CHANNELS)
                .choice(ConsumerSettings.OnFailure.class, "a policy");
        Object isolation =
                read("relay.consumer.IsolationSettings", reader, Setting.ALL_CHANNELS, IsolationSettings.NONE);
        Set<String> channels = Set.of("orders");
        return List.of(
                read("jpa.capture.CaptureConfig", config, channels),
                read("relay.channel.RelaySettings", config, channels, Duration.ZERO),
                read("relay.consumer.ConsumerSettings", reader, "orders", onFailure, true),
                read("relay.consumer.IsolationSettings", reader, "orders", isolation));
    }

    /** The readers are private to their packages. */
    private static Object read(String reader, Object... arguments) throws ReflectiveOperationException {
        Method read = Stream.of(Class.forName("org.eeoutbox." + reader).getDeclaredMethods())
                .filter(method -> method.getName().equals("read") && method.getParameterCount() == arguments.length)
                .findFirst()
                .orElseThrow();
        read.setAccessible(true);
        try {
            return read.invoke(null, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof OutboxConfigurationException invalid) {
                throw invalid;
            }
            throw e;
        }
    }
}
