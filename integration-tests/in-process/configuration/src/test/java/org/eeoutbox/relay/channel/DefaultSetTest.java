package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.relay.channel.MessagingKeysTest.WAR;
import static org.eeoutbox.relay.channel.MessagingKeysTest.config;
import static org.eeoutbox.relay.channel.MessagingKeysTest.deploy;
import static org.eeoutbox.relay.channel.MessagingKeysTest.facts;
import static org.eeoutbox.relay.channel.MessagingKeysTest.settings;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.relay.PendingLogMessage;
import org.eeoutbox.relay.consumer.ConsumerPlan;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.RetrySettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code outbox.defaults}. The notation is that of {@link MessagingKeysTest}. */
class DefaultSetTest {

    private static final String SET = "outbox.defaults=2 ";
    private static final String THIRD = "outbox.defaults=3 ";
    private static final String FIFTH = "outbox.defaults=5 ";
    private static final String KAFKA = "out.orders.connector=smallrye-kafka in.orders-loopback.group.id=shop ";

    @Test
    void withoutTheKeyEveryDefaultIsThatOfRelease12() throws Exception {
        URL jar = Path.of("../../../compatibility/api/release-12/outbox-api.jar")
                .toUri()
                .toURL();
        Map<String, String> released = new HashMap<>();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar}, ClassLoader.getPlatformClassLoader())) {
            Class<?> table = loader.loadClass(Setting.class.getName());
            for (Object row : table.getEnumConstants()) {
                released.put((String) table.getMethod("key").invoke(row), (String)
                        table.getMethod("fallback").invoke(row));
            }
        }

        assertThat(released).hasSizeGreaterThan(60);
        assertThat(values(Map.of())).containsAllEntriesOf(released);
        assertThat(values(Map.of("outbox.defaults", "1"))).isEqualTo(values(Map.of()));
    }

    @Test
    void theSecondSetNeverChanges() {
        Map<String, String> changed = values(Map.of("outbox.defaults", "2"));
        changed.entrySet().removeAll(values(Map.of()).entrySet());

        assertThat(changed)
                .isEqualTo(Map.of(
                        "outbox.defaults",
                        "2",
                        "outbox.consumer.<channel>.on-failure",
                        "park",
                        "outbox.consumer.<channel>.timeout",
                        "1min",
                        "outbox.consumer.<channel>.circuit-breaker",
                        "true",
                        "outbox.payload.strict",
                        "true",
                        "outbox.messaging.derived-names",
                        "false",
                        "outbox.testing.parking",
                        "true"));
    }

    @Test
    void theThirdSetAddsToTheSecond() {
        Map<String, String> changed = values(Map.of("outbox.defaults", "3"));
        changed.entrySet().removeAll(values(Map.of("outbox.defaults", "2")).entrySet());
        assertThat(changed)
                .isEqualTo(Map.of(
                        "outbox.defaults",
                        "3",
                        "outbox.consumer.<channel>.attempts.max",
                        "400",
                        "outbox.payload.strict-consumers",
                        "true"));
    }

    @Test
    void theFourthSetChangesNoKeyAndTheFifthTwo() {
        Map<String, String> expected = values(Map.of("outbox.defaults", "3"));
        expected.put("outbox.defaults", "4");
        assertThat(values(Map.of("outbox.defaults", "4"))).isEqualTo(expected);

        expected.putAll(Map.of("outbox.defaults", "5", "outbox.aggregate.retention", "90d"));
        expected.put("outbox.consumer.<channel>.concurrency", "4");
        assertThat(values(Map.of("outbox.defaults", "5"))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "outbox.shards=1, 10, 10",
        SET + ", 10, 10",
        THIRD + ", 400, 10",
        THIRD + KAFKA + ", 400, 10",
        THIRD + "outbox.consumer.on-failure=retry, 400, 10",
        THIRD + "outbox.attempts.max-delay=1h, 400, 10",
        THIRD + "outbox.attempts.max=10, 10, 10",
        THIRD + "OUTBOX_ATTEMPTS_MAX=2, 2, 2",
        THIRD + "outbox.attempts.max=2 outbox.consumer.attempts.max=3, 3, 2",
        THIRD + "outbox.consumer.orders.attempts.max=4, 4, 10",
        THIRD + "outbox.consumer.orders@Signatures.attempts.max=5, 5, 10",
        THIRD + KAFKA + "outbox.consumer.orders.on-failure=skip, 10, 10",
        THIRD + KAFKA + "in.orders-loopback.failure-strategy=dead-letter-queue, 10, 10",
        THIRD + KAFKA + "outbox.consumer.orders.on-failure=skip outbox.consumer.attempts.max=20, 20, 10"
    })
    void theThirdSetProlongsOnlyConsumersRetriesInTheDatabase(String settings, int toConsume, int toPublish) {
        DeploymentFacts facts = facts("orders", settings, WAR);
        ConsumerPlan plan = deploy(facts).consumers().get(0);
        assertThat(plan.retries().of("Signatures").attempts().maxAttempts()).isEqualTo(toConsume);
        assertThat(RetrySettings.ofApplication(new ConfigReader(facts.config())).maxAttempts())
                .isEqualTo(toPublish);
    }

    @ParameterizedTest
    @CsvSource({
        "outbox.shards=1, RETRY, , false",
        SET + ", PARK, PT1M, true",
        "OUTBOX_DEFAULTS=2, PARK, PT1M, true",
        SET + KAFKA + ", PARK, PT1M, true",
        SET + "outbox.consumer.timeout=off outbox.consumer.circuit-breaker=false, PARK, , false",
        SET + "outbox.consumer.orders.timeout=5s outbox.consumer.orders.circuit-breaker=false, PARK, PT5S, false",
        SET + "outbox.consumer.on-failure=retry, RETRY, PT1M, false",
        SET + KAFKA + "outbox.consumer.orders.on-failure=skip, SKIP, PT1M, false",
        SET + KAFKA + "in.orders-loopback.failure-strategy=dead-letter-queue, NACK, PT1M, false",
        SET + KAFKA + "outbox.relay=external, RETRY, PT1M, false",
        SET
                + "out.orders.connector=outbox-kafka in.orders-loopback.connector=outbox-kafka in.orders-loopback.commit-strategy=ignore, RETRY, PT1M, false",
        SET + "out.orders.connector=outbox-kafka outbox.messaging.derived-names=true, PARK, PT1M, true",
        SET + "out.orders.connector=outbox-kafka in.orders-loopback.enabled=false, PARK, PT1M, true"
    })
    void itAppliesWhereItCanAndAnExplicitKeyWins(
            String settings, OnFailure onFailure, Duration timeout, boolean breaker) {
        ConsumerPlan plan = deploy(facts("orders", settings, WAR)).consumers().get(0);

        assertThat(plan.settings().onFailure()).isEqualTo(onFailure);
        assertThat(plan.settings().timeout()).isEqualTo(Optional.ofNullable(timeout));
        assertThat(plan.settings().parks()
                        && plan.retries().of("Signatures").isolation().circuitBreaker())
                .isEqualTo(breaker);
    }

    @Test
    void aNodeWithoutARelaySaysThatItRetriesNoParkedEvent() {
        DeploymentPlan plan = deploy(facts("orders", SET + KAFKA + "outbox.relay=off", WAR));

        assertThat(PlanLog.of(() -> plan.notices().forEach(PendingLogMessage::log)))
                .anyMatch(line -> line.contains("OUTBOX-396"));
    }

    @ParameterizedTest
    @CsvSource({"outbox.shards=1, 5", SET + ", 7", SET + KAFKA + ", 6", SET + "outbox.consumer.concurrency=8, 13"})
    void theSummaryCountsTheConnections(String settings, int connections) {
        assertThat(deploy(facts("orders", settings, WAR)).connections()).isEqualTo(connections);
    }

    @ParameterizedTest
    @CsvSource({
        FIFTH + ", 4",
        FIFTH + KAFKA + ", 4",
        FIFTH + "outbox.relay.workers=1 outbox.consumer.on-failure=retry, 4",
        FIFTH + KAFKA + "outbox.consumer.on-failure=retry outbox.consumer.batch-size=50, 4",
        FIFTH + KAFKA + "outbox.consumer.concurrency=1, 1",
        FIFTH + KAFKA + "outbox.consumer.concurrency=1 outbox.consumer.orders.concurrency=9, 9",
        FIFTH + KAFKA + "outbox.consumer.on-failure=retry, 1",
        FIFTH + KAFKA + "in.orders-loopback.failure-strategy=dead-letter-queue, 1",
        "outbox.defaults=4, 2",
        "outbox.defaults=4 " + KAFKA + ", 1"
    })
    void theFifthSetHasOneConcurrencyUnlessABrokersChannelDoesNotReadAhead(String settings, int calls) {
        ConsumerPlan plan = deploy(facts("orders", settings, WAR)).consumers().get(0);

        assertThat(plan.connections(2)).isEqualTo(calls);
    }

    @Test
    void anUnknownSetIsRefused() {
        assertThatThrownBy(() -> values(Map.of("outbox.defaults", "6")))
                .hasMessageContainingAll("'outbox.defaults' is '6'", "from 1 to 5");
    }

    private static Map<String, String> values(Map<String, String> settings) {
        ConfigReader reader = new ConfigReader(config(settings));
        Map<String, String> values = new HashMap<>();
        for (Setting each : Setting.values()) {
            values.put(each.key(), reader.get(each, "orders").text());
        }
        return values;
    }
}
