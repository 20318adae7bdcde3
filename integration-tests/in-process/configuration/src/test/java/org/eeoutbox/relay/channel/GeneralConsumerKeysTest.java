package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.relay.channel.MessagingKeysTest.WAR;
import static org.eeoutbox.relay.channel.MessagingKeysTest.config;
import static org.eeoutbox.relay.channel.MessagingKeysTest.deploy;
import static org.eeoutbox.relay.channel.MessagingKeysTest.facts;
import static org.eeoutbox.relay.channel.MessagingKeysTest.ignored;
import static org.eeoutbox.relay.channel.MessagingKeysTest.settings;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eeoutbox.internal.config.ConfigKey;
import org.eeoutbox.internal.config.KnownKeys;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.relay.PendingLogMessage;
import org.eeoutbox.relay.consumer.ConsumerFacts;
import org.eeoutbox.relay.consumer.ConsumerMethod;
import org.eeoutbox.relay.consumer.ConsumerPlan;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys {@code outbox.consumer.*} that name no channel. The notation is that of {@link MessagingKeysTest}. */
class GeneralConsumerKeysTest {

    private static final String PARK = "outbox.consumer.on-failure=park ";
    private static final String GROUP = "in.orders-loopback.group.id=billing ";
    private static final String DESERIALIZED = "out.orders.connector=smallrye-kafka"
            + " in.orders-loopback.value.deserializer=org.apache.kafka.common.serialization.LongDeserializer";

    @ParameterizedTest
    @CsvSource({
        "on-failure, park, skip",
        "timeout, 1min, off",
        "slow-after, 1min, 2min",
        "spare-threads, 1, 2",
        "concurrency, 3, 4",
        "batch-size, 10, 1",
        "unknown-types, fail, auto",
        "attempts.max, 3, 4",
        "attempts.min-delay, 2s, 3s",
        "attempts.max-delay, 1h, 2h"
    })
    void aGeneralKeyOrVariableActsAsTheChannelsUnlessThatIsSet(String attribute, String value, String other) {
        String key = "outbox.consumer." + attribute;
        String own = "outbox.consumer.orders." + attribute + "=";
        for (String general : List.of(key + "=" + value, KnownKeys.variable(key) + "=" + value)) {
            assertSame(plan(general), plan(own + value));
            assertSame(plan(general + " " + own + other), plan(own + other));

            DeploymentFacts facts = facts("orders", general, WAR);
            assertThat(KnownKeys.strangers(facts.config())).isEmpty();
            assertThat(PlanLog.of(() -> ignored(facts))).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"permanent-failures=java.io.IOException", "retry-after=java.io.IOException:1s"})
    void aChannelsExceptionsAreAddedToTheGeneralOnes(String rule) {
        ConsumerPlan plan =
                plan("outbox.consumer." + rule + " outbox.consumer.orders.permanent-failures=java.lang.Error");

        assertThat(plan.retries().of("Signatures").rules())
                .<Class<?>>extracting(each -> each.type())
                .containsExactly(Error.class, IOException.class);
    }

    @Test
    void aConsumerFallsBackToItsChannelBeforeTheGeneralKey() {
        ConsumerPlan plan = plan("outbox.consumer.attempts.max=3 outbox.consumer.orders.attempts.max=4");

        assertThat(plan.retries().of("Signatures").attempts().maxAttempts()).isEqualTo(4);
    }

    /** Variables lose their punctuation, so they would collide first. */
    @Test
    void noGeneralKeyIsAlsoTheKeyOfSomeChannel() {
        for (Setting general : Setting.general()) {
            ConfigKey variable = ConfigKey.variableOf(general.key(Setting.ALL_CHANNELS));

            assertThat(Setting.values()).noneMatch(each -> each.matches(variable));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"timeout", "on-failure", "attempts", "on"})
    void aChannelThatIsNamedLikeASettingKeepsItsKeysToItself(String channel) {
        String settings = "outbox.channels=orders," + channel + " outbox.consumer." + channel + ".timeout=1min "
                + KnownKeys.variable("outbox.consumer." + channel + ".on-failure") + "=park";
        DeploymentPlan plan = deploy(facts(config(settings(settings)), List.of("orders", channel), Map.of(), WAR));

        ConsumerSettings named = plan.channel(channel).consumers().orElseThrow().settings();
        assertThat(named.timeout()).contains(Duration.ofMinutes(1));
        assertThat(named.parks()).isTrue();
        assertSame(plan.channel("orders").consumers().orElseThrow(), plan(""));
    }

    @ParameterizedTest
    @CsvSource({
        "out.orders.connector=outbox-kafka, PARK",
        "out.orders.connector=smallrye-kafka, PARK",
        "out.orders.connector=smallrye-kafka in.orders-loopback.failure-strategy=dead-letter-queue, NACK",
        "out.orders.connector=smallrye-kafka all.smallrye-kafka.failure-strategy=ignore, NACK",
        "out.orders.connector=smallrye-kafka all.smallrye-kafka.failure-strategy=ignore"
                + " outbox.consumer.orders.on-failure=park, PARK",
        DESERIALIZED + " outbox.consumer.orders.on-failure=retry, RETRY"
    })
    void aFailureStrategyRanksBetweenTheChannelsKeyAndTheGeneralOne(String settings, OnFailure expected) {
        DeploymentPlan plan = deploy(facts("orders", PARK + GROUP + settings, WAR));

        assertThat(plan.consumers().get(0).settings().onFailure()).isEqualTo(expected);
        assertThat(logOf(plan)).noneMatch(line -> line.contains("OUTBOX-380"));
    }

    @Test
    void aChannelThatCannotParkKeepsItsDefaultAndSaysSo() {
        DeploymentPlan plan = deploy(facts("orders", PARK + GROUP + DESERIALIZED, WAR));

        assertThat(plan.consumers().get(0).settings().onFailure()).isEqualTo(OnFailure.RETRY);
        assertThat(logOf(plan))
                .anySatisfy(
                        line -> assertThat(line).contains("WARNING OUTBOX-380", "'outbox.consumer.orders.on-failure'"));
    }

    @Test
    void aViewInMemoryStillReadsTheWholeTopicOnEachNode() {
        String view = "out.orders.connector=outbox-kafka in.orders-loopback.connector=outbox-kafka"
                + " in.orders-loopback.commit-strategy=ignore";
        DeploymentPlan plan = deploy(facts("orders", PARK + view, WAR));

        assertThat(plan.subscriptions().get("orders").properties().value("group.id"))
                .isEmpty();
        assertThat(logOf(plan)).anySatisfy(line -> assertThat(line).contains("OUTBOX-380", "view in memory"));
    }

    @Test
    void aMethodThatReactiveMessagingCallsStaysWithIt() throws NoSuchMethodException {
        Class<?> bean = ChannelPlanTest.Signatures.class;
        var method = new ConsumerMethod(bean, bean.getDeclaredMethod("text", String.class), List.of("prices"));
        DeploymentFacts facts = new DeploymentFacts(
                config(settings(PARK + "in.prices.connector=smallrye-kafka")),
                Set.of(),
                Set.of(),
                new ConsumerFacts(List.of(method), Set.of(), Set.of(), List.of(), false, false),
                Map.of(),
                WAR);

        assertThat(deploy(facts).consumers()).isEmpty();
        assertThat(PlanLog.of(() -> ignored(facts)))
                .singleElement()
                .asString()
                .contains("INFO OUTBOX-381", "[outbox.consumer.on-failure]", "[prices]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "outbox.consumer.timeout=60 | 'outbox.consumer.timeout' is '60'",
                "outbox.consumer.on-failure=prak | 'outbox.consumer.on-failure' is 'prak'",
                PARK + "outbox.relay=external | 'outbox.consumer.on-failure' is 'park'",
                "outbox.consumer.orders.on-failure=park " + DESERIALIZED + " | the connector deserializes them"
            })
    void anErrorNamesTheKeyThatIsWritten(String settings, String message) {
        assertThat(new ChannelPlanner(facts("orders", settings, WAR)).plan().problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem).hasMessageContaining(message));
    }

    @ParameterizedTest
    @CsvSource({
        "outbox.consumer.onFailure, outbox.consumer.on-failure",
        "outbox.consumer.orders.timout, outbox.consumer.<channel>.timeout",
        "outbox.consumer.id-header, outbox.consumer.<channel>.id-header"
    })
    void anUnknownKeyIsAnsweredWithOneOfItsKind(String written, String meant) {
        assertThat(KnownKeys.strangers(config(Map.of(written, "1"))))
                .singleElement()
                .asString()
                .contains("did you mean '" + meant + "'");
    }

    private static ConsumerPlan plan(String settings) {
        return deploy(facts("orders", (settings + " outbox.shards=1").strip(), WAR))
                .consumers()
                .get(0);
    }

    private static List<String> logOf(DeploymentPlan plan) {
        return PlanLog.of(() -> plan.notices().forEach(PendingLogMessage::log));
    }

    private static void assertSame(ConsumerPlan actual, ConsumerPlan expected) {
        assertThat(actual.retries()).isEqualTo(expected.retries());
        assertThat(actual.settings())
                .usingRecursiveComparison()
                .ignoringFields("timeoutKey")
                .isEqualTo(expected.settings());
    }
}
