package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.relay.EventNames;
import org.eeoutbox.relay.engine.RelayConfig;
import org.eeoutbox.relay.health.HealthSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RelaySettingsTest {

    private static final Set<String> CHANNELS = Set.of("orders", "payments");
    private static final Duration DELIVERY = Duration.ofMinutes(2);

    @Test
    void hasPresets() {
        assertThat(RelaySettings.read(Configured.with(), CHANNELS, DELIVERY))
                .isEqualTo(new RelaySettings(
                        new RelayConfig(
                                1_000,
                                8_388_608,
                                Duration.ofSeconds(5),
                                Duration.ofSeconds(125),
                                Duration.ofMillis(100),
                                Duration.ofSeconds(5),
                                2,
                                new RelayConfig.Retry(10, Duration.ofSeconds(1), Duration.ofMinutes(5)),
                                Map.of(),
                                true),
                        Duration.ofSeconds(1),
                        Optional.empty(),
                        Duration.ofSeconds(10),
                        "/outbox",
                        new HealthSettings(Duration.ofMinutes(10), Duration.ofSeconds(5), true),
                        true,
                        100,
                        EventNames.DEFAULT));
    }

    @Test
    void readsEveryKey() {
        assertThat(RelaySettings.read(
                        Configured.with(
                                "outbox.relay.batch-size", "10",
                                "outbox.relay.batch-bytes", "1000",
                                "outbox.relay.max-hold", "PT2S",
                                "outbox.relay.send-timeout", "PT3M",
                                "outbox.relay.retry.min-delay", "PT0.2S",
                                "outbox.relay.retry.max-delay", "PT9S",
                                "outbox.relay.workers", "3",
                                "outbox.relay.throttle", "off",
                                "outbox.relay.backlog-share", "25%",
                                "outbox.relay.heartbeat", "PT4S",
                                "outbox.relay.idle-poll", "45s",
                                "outbox.relay.stop-grace", "PT0S",
                                "outbox.attempts.max", "3",
                                "outbox.attempts.min-delay", "PT2S",
                                "outbox.attempts.max-delay", "PT1M",
                                "outbox.channel.payments.on-quarantine", "skip",
                                "outbox.channel.payments.rollout", "25",
                                "outbox.channel.orders.max-rate", "200",
                                "outbox.health.channels", "report",
                                "outbox.health.max-age", "PT1H",
                                "outbox.health.probe-interval", "PT0S",
                                "outbox.log.aggregate-id", "true",
                                "outbox.source", "https://shop.example/orders"),
                        CHANNELS,
                        DELIVERY))
                .isEqualTo(new RelaySettings(
                        new RelayConfig(
                                10,
                                1000,
                                Duration.ofSeconds(2),
                                Duration.ofMinutes(3),
                                Duration.ofMillis(200),
                                Duration.ofSeconds(9),
                                3,
                                new RelayConfig.Retry(3, Duration.ofSeconds(2), Duration.ofMinutes(1)),
                                Map.of(
                                        "payments", new RelayConfig.Policy(true, 0, 25),
                                        "orders", new RelayConfig.Policy(false, 200, 100))),
                        Duration.ofSeconds(4),
                        Optional.of(Duration.ofSeconds(45)),
                        Duration.ZERO,
                        "https://shop.example/orders",
                        new HealthSettings(Duration.ofHours(1), Duration.ZERO, true),
                        false,
                        25,
                        new EventNames(true)));
    }

    @ParameterizedTest
    @CsvSource({
        "25%, 25",
        "25 %, 25",
        "25, 25",
        "0.25, 25",
        ".5, 50",
        "12.5%, 13",
        "1%, 1",
        "100%, 100",
        "OFF, 100",
        "false, 100"
    })
    void readsTheBacklogsShare(String text, int percent) {
        assertThat(RelaySettings.read(Configured.with("outbox.relay.backlog-share", text), CHANNELS, DELIVERY)
                        .backlogShare())
                .isEqualTo(percent);
    }

    @Test
    void aBatchSizeThatIsSetAlsoBoundsALoneShard() {
        assertThat(RelaySettings.read(Configured.with("outbox.relay.batch-size", "1000"), CHANNELS, DELIVERY)
                        .relay()
                        .loneShardGrows())
                .isFalse();
    }

    @Test
    void acceptsUnitsAndWordsInAnyCase() {
        RelaySettings settings = RelaySettings.read(
                Configured.with(
                        "outbox.relay.max-hold",
                        "2s",
                        "outbox.relay.batch-bytes",
                        "1MiB",
                        "outbox.channel.orders.max-rate",
                        "off",
                        "outbox.health.channels",
                        "Readiness ",
                        "outbox.health.max-age",
                        "OFF"),
                CHANNELS,
                DELIVERY);
        assertThat(settings.relay().maxHold()).hasSeconds(2);
        assertThat(settings.relay().batchBytes()).isEqualTo(1_048_576);
        assertThat(settings.relay().policies()).isEmpty();
        assertThat(settings.health()).isEqualTo(new HealthSettings(Duration.ZERO, Duration.ofSeconds(5), false));
    }

    @Test
    void parkedEventsFollowTheRateOfTheirChannelUnlessTheyHaveTheirOwn() {
        RelayConfig relay = RelaySettings.read(
                        Configured.with(
                                "outbox.channel.orders.max-rate", "5", "outbox.channel.orders@mailer.max-rate", "off"),
                        Set.of("orders", "orders@billing", "orders@mailer"),
                        DELIVERY)
                .relay();

        assertThat(relay.policies().get("orders@billing").maxRate()).isEqualTo(5);
        assertThat(relay.policies()).doesNotContainKey("orders@mailer");
    }

    @ParameterizedTest
    @CsvSource({
        "outbox.relay.backlog-share, 0%, from 1% to 100%",
        "outbox.relay.backlog-share, 101, from 1% to 100%",
        "outbox.relay.backlog-share, 1, from 1% to 100%",
        "outbox.relay.backlog-share, 0.5%, from 1% to 100%",
        "outbox.relay.backlog-share, half, from 1% to 100%",
        "outbox.relay.batch-size, 0, from 1 to 10000",
        "outbox.relay.batch-size, many, from 1 to 10000",
        "outbox.relay.batch-bytes, -1, from 1 to",
        "outbox.relay.max-hold, 5, such as PT5S",
        "outbox.relay.max-hold, PT0.1S, from PT1S to PT1M",
        "outbox.relay.send-timeout, PT2M, longer than every channel's delivery timeout",
        "outbox.relay.retry.min-delay, PT0S, from PT0.001S",
        "outbox.relay.retry.max-delay, PT0.01S, from PT0.1S",
        "outbox.relay.workers, 17, from 1 to 16",
        "outbox.relay.heartbeat, PT0S, from PT0.1S",
        "outbox.relay.idle-poll, PT1H, from PT0.1S to PT10M",
        "outbox.relay.stop-grace, PT-1S, from PT0S",
        "outbox.attempts.max, 0, from 1 to 1000",
        "outbox.attempts.min-delay, soon, such as PT5S",
        "outbox.attempts.max-delay, PT0.5S, from PT1S",
        "outbox.channel.orders.on-quarantine, drop, '''skip'' (they are published)'",
        "outbox.channel.orders.max-rate, 0, from 1 to 1000000",
        "outbox.channel.orders.rollout, 101, from 0 to 100",
        "outbox.source, not a uri, a URI reference",
    })
    void saysKeyValueAndRule(String key, String value, String rule) {
        assertThatThrownBy(() -> RelaySettings.read(Configured.with(key, value), CHANNELS, DELIVERY))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageStartingWith("'" + key + "' is '" + value + "'; it must be ")
                .hasMessageContaining(rule);
    }
}
