package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A leftover {@code outbox.defaults} is harmless. DefaultsTest has the default of every key. */
@NullMarked
@Tag("smoke")
class DefaultsKeyTest {
    private static final String KEY = "outbox.defaults";

    @AutoClose
    private final Container container = new Container();

    @AutoClose
    private final KitLog log = new KitLog();

    static List<Map<String, String>> accepted() {
        return List.of(Map.of(), Map.of(KEY, "5"), Map.of(KEY, "5", "outbox.messaging.strict", "true"));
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
        // The build's own system properties are rightly reported as unknown keys.
        assertThat(log.warnings())
                .filteredOn(line -> !line.contains("'outbox.tests."))
                .isEmpty();
    }

    private void start(Map<String, String> settings) throws Exception {
        container.start(Deployment.of(DefaultsKeyTest.class).change(List.of(Shop.class), List.of()), settings);
    }

    private ConsumerSettings settingsOf(String channel) {
        ChannelExtension channels =
                container.beans().select(ChannelExtension.class).get();
        return channels.registry(container.beans()).channel(channel).settings();
    }
}
