package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.EnvConfigSource;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.AbstractStringAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts an application with each value of {@code outbox.defaults}. DefaultsTest has the default of every key. */
@NullMarked
@Tag("smoke")
class DefaultsKeyTest {
    private static final String KEY = "outbox.defaults";
    private static final String HEADING = "Upgrade steps";

    @AutoClose
    private final Container container = new Container();

    @AutoClose
    private final KitLog log = new KitLog();

    static List<Map<String, String>> accepted() {
        return List.of(Map.of(), Map.of(KEY, "5"));
    }

    @ParameterizedTest
    @MethodSource("accepted")
    void noKeyOr5StartsOnTheSafeDefaultsWithoutAWarning(Map<String, String> settings) throws Exception {
        start(settings);
        TestOutbox outbox = new TestOutbox(container);
        container.beans().select(Shop.Orders.class).get().place("ann", "tea");
        outbox.relay();

        assertThat(outbox.published(Shop.InvoiceWritten.class)).hasSize(1);
        for (String channel : List.of("orders", "payments")) {
            ConsumerSettings consumer = settingsOf(channel);
            assertThat(consumer.parks()).isTrue();
            assertThat(consumer.timeout()).contains(Duration.ofMinutes(1));
            assertThat(consumer.callsAtOnce()).isOne();
        }
        assertThat(log.lines("OUTBOX-")).isNotEmpty().noneMatch(line -> line.contains(KEY));
        // The build's own system properties, such as outbox.tests.jdk, are rightly reported as unknown keys.
        assertThat(log.warnings())
                .filteredOn(line -> !line.contains("'outbox.tests."))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "2", "3", "4", "6", "five"})
    void anotherValueFailsTheStart(String value) {
        assertRefused(value, () -> start(Map.of(KEY, value)));
    }

    @Test
    void itIsOneProblemOfTheReport() {
        assertRefused("4", () -> start(Map.of(KEY, "4", "outbox.shards", "many")))
                .contains("2 problems:", "'outbox.shards' is 'many'");
    }

    @Test
    void anEnvironmentVariableFailsItToo(@TempDir Path classes) throws IOException {
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve(ConfigSource.class.getName()), Environment.class.getName());
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, previous)) {
            thread.setContextClassLoader(loader);

            assertRefused("3", () -> start(Map.of()));
        } finally {
            container.close();
            thread.setContextClassLoader(previous);
        }
    }

    @Test
    void theChangelogHasTheStepsThatTheMessageNames() throws IOException {
        assertThat(Files.readAllLines(Path.of("../../CHANGELOG.md"))).containsOnlyOnce("## " + HEADING);
    }

    /** Capture and the relay both check the key, since an application may have only one of them. */
    private static AbstractStringAssert<?> assertRefused(String value, ThrowingCallable start) {
        return assertThatThrownBy(start)
                .message()
                .containsOnlyOnce("'" + KEY + "' is '" + value + "'")
                .containsOnlyOnce("\"" + HEADING + "\" in CHANGELOG.md");
    }

    private void start(Map<String, String> settings) throws Exception {
        container.start(Deployment.of(DefaultsKeyTest.class).change(List.of(Shop.class), List.of()), settings);
    }

    private ConsumerSettings settingsOf(String channel) {
        ChannelExtension channels =
                container.beans().select(ChannelExtension.class).get();
        return channels.registry(container.beans()).channel(channel).settings();
    }

    public static class Environment extends EnvConfigSource {
        private static final long serialVersionUID = 1L;

        public Environment() {
            super(Map.of("OUTBOX_DEFAULTS", "3"), 300);
        }
    }
}
