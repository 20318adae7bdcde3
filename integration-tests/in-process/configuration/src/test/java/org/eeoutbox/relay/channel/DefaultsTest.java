package org.eeoutbox.relay.channel;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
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
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.relay.PendingLogMessage;
import org.eeoutbox.relay.consumer.ConsumerPlan;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.RetrySettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The default of each key. The notation is that of {@link MessagingKeysTest}. */
class DefaultsTest {

    private static final String LOCAL = "outbox.shards=1";
    private static final String KAFKA = "out.orders.connector=smallrye-kafka in.orders-loopback.group.id=shop ";
    private static final String CONCURRENCY = "outbox.consumer.<channel>.concurrency";
    private static final Map<String, String> SAFE = Map.ofEntries(
            entry("outbox.consumer.<channel>.on-failure", "park"),
            entry("outbox.consumer.<channel>.timeout", "1min"),
            entry("outbox.consumer.<channel>.circuit-breaker", "true"),
            entry("outbox.consumer.<channel>.attempts.max", "400"),
            entry(CONCURRENCY, "1"),
            entry("outbox.payload.strict", "true"),
            entry("outbox.payload.strict-consumers", "true"),
            entry("outbox.messaging.derived-names", "false"),
            entry("outbox.testing.parking", "true"),
            entry("outbox.aggregate.retention", "90d"));

    @Test
    void theDefaultsAreTheSafeOnes() {
        assertThat(values(Map.of())).containsAllEntriesOf(SAFE);
    }

    @Test
    void everyKeyHasTheDefaultOfTheLastRelease() throws Exception {
        Map<String, String> released = valuesOfLastRelease(config(Map.of()));
        released.remove("outbox.defaults");

        assertThat(released).hasSizeGreaterThan(60);
        assertThat(values(Map.of())).containsAllEntriesOf(released);
    }

    @ParameterizedTest
    @CsvSource({
        LOCAL + ", 400, 10",
        KAFKA + ", 400, 10",
        "outbox.consumer.on-failure=retry, 400, 10",
        "outbox.attempts.max-delay=1h, 400, 10",
        "outbox.attempts.max=10, 10, 10",
        "OUTBOX_ATTEMPTS_MAX=2, 2, 2",
        "outbox.attempts.max=2 outbox.consumer.attempts.max=3, 3, 2",
        "outbox.consumer.orders.attempts.max=4, 4, 10",
        "outbox.consumer.orders@Signatures.attempts.max=5, 5, 10",
        KAFKA + "outbox.consumer.orders.on-failure=skip, 10, 10",
        KAFKA + "in.orders-loopback.failure-strategy=dead-letter-queue, 10, 10",
        KAFKA + "outbox.consumer.orders.on-failure=skip outbox.consumer.attempts.max=20, 20, 10"
    })
    void onlyConsumersRetriesInTheDatabaseGet400Attempts(String settings, int toConsume, int toPublish) {
        DeploymentFacts facts = facts("orders", settings, WAR);
        ConsumerPlan plan = deploy(facts).consumers().get(0);
        assertThat(plan.retries().of("Signatures").attempts().maxAttempts()).isEqualTo(toConsume);
        assertThat(RetrySettings.ofApplication(new ConfigReader(facts.config())).maxAttempts())
                .isEqualTo(toPublish);
    }

    @ParameterizedTest
    @CsvSource({
        LOCAL + ", PARK, PT1M, true",
        KAFKA + ", PARK, PT1M, true",
        "outbox.consumer.timeout=off outbox.consumer.circuit-breaker=false, PARK, , false",
        "outbox.consumer.orders.timeout=5s outbox.consumer.orders.circuit-breaker=false, PARK, PT5S, false",
        "outbox.consumer.on-failure=retry, RETRY, PT1M, false",
        KAFKA + "outbox.consumer.orders.on-failure=skip, SKIP, PT1M, false",
        KAFKA + "in.orders-loopback.failure-strategy=dead-letter-queue, NACK, PT1M, false",
        KAFKA + "outbox.relay=external, RETRY, PT1M, false",
        "out.orders.connector=outbox-kafka in.orders-loopback.connector=outbox-kafka in.orders-loopback.commit-strategy=ignore, RETRY, PT1M, false",
        "out.orders.connector=outbox-kafka outbox.messaging.derived-names=true, PARK, PT1M, true",
        "out.orders.connector=outbox-kafka in.orders-loopback.enabled=false, PARK, PT1M, true"
    })
    void parkingAppliesWhereItCanAndAnExplicitKeyWins(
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
        DeploymentPlan plan = deploy(facts("orders", KAFKA + "outbox.relay=off", WAR));

        assertThat(PlanLog.of(() -> plan.notices().forEach(PendingLogMessage::log)))
                .anyMatch(line -> line.contains("OUTBOX-396"));
    }

    @ParameterizedTest
    @CsvSource({LOCAL + ", 6", KAFKA + ", 6", "outbox.consumer.concurrency=4, 9", "outbox.consumer.concurrency=8, 13"})
    void theSummaryCountsTheConnections(String settings, int connections) {
        assertThat(deploy(facts("orders", settings, WAR)).connections()).isEqualTo(connections);
    }

    @ParameterizedTest
    @CsvSource({
        LOCAL + ", 1",
        KAFKA + ", 1",
        "outbox.relay.workers=8, 1",
        "outbox.relay.workers=8 outbox.consumer.on-failure=retry, 1",
        KAFKA + "outbox.consumer.on-failure=retry, 1",
        KAFKA + "outbox.consumer.on-failure=retry outbox.consumer.batch-size=50, 1",
        "outbox.consumer.orders.concurrency=4, 4",
        KAFKA + "outbox.consumer.concurrency=4, 4",
        KAFKA + "outbox.consumer.concurrency=1 outbox.consumer.orders.concurrency=9, 9"
    })
    void aChannelMakesOneCallAtATimeUnlessItsConcurrencyIsSet(String settings, int calls) {
        ConsumerPlan plan = deploy(facts("orders", settings, WAR)).consumers().get(0);

        assertThat(plan.settings().callsAtOnce()).isEqualTo(calls);
        assertThat(plan.connections()).isEqualTo(calls);
    }

    @ParameterizedTest
    @CsvSource({
        "outbox.consumer.on-failure=retry, false",
        "outbox.consumer.orders.on-failure=skip, false",
        "in.orders-loopback.failure-strategy=dead-letter-queue, false",
        "outbox.relay=external, false",
        "outbox.consumer.on-failure=park, true",
        "outbox.consumer.on-failure=retry outbox.consumer.batch-size=50, true",
        "outbox.consumer.on-failure=retry outbox.consumer.concurrency=4, true"
    })
    void aBrokersChannelWithoutParkingReadsAheadOnlyIfAKeyAsksForIt(String settings, boolean readsAhead) {
        ConsumerPlan plan =
                deploy(facts("orders", KAFKA + settings, WAR)).consumers().get(0);

        assertThat(plan.settings().readsAhead()).isEqualTo(readsAhead);
    }

    private static Map<String, String> values(Map<String, String> settings) {
        ConfigReader reader = new ConfigReader(config(settings));
        Map<String, String> values = new HashMap<>();
        for (Setting each : Setting.values()) {
            values.put(each.key(), reader.get(each, "orders").text());
        }
        return values;
    }

    private static Map<String, String> valuesOfLastRelease(Config config) throws Exception {
        URL jar = Path.of("../../../compatibility/api/release-14/outbox-api.jar")
                .toUri()
                .toURL();
        ClassLoader libraries = new ClassLoader(ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                return name.startsWith("org.eeoutbox.")
                        ? super.findClass(name)
                        : Config.class.getClassLoader().loadClass(name);
            }
        };
        Map<String, String> values = new HashMap<>();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar}, libraries)) {
            Class<?> table = loader.loadClass(Setting.class.getName());
            Object reader = loader.loadClass(ConfigReader.class.getName())
                    .getConstructor(Config.class)
                    .newInstance(config);
            for (Object row : table.getEnumConstants()) {
                Object value =
                        reader.getClass().getMethod("get", table, String.class).invoke(reader, row, "orders");
                values.put((String) table.getMethod("key").invoke(row), (String)
                        value.getClass().getMethod("text").invoke(value));
            }
        }
        return values;
    }
}
