package org.eeoutbox.relay.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import jakarta.ejb.EJBException;
import jakarta.transaction.TransactionalException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.internal.config.ConfigKey;
import org.eeoutbox.internal.config.ConfigKeys;
import org.eeoutbox.internal.config.KnownKeys;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.relay.engine.RedactedException;
import org.eeoutbox.relay.engine.RelayConfig.Retry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The retry policies in a channel's plan. */
class RetrySettingsTest {

    private static final String ORDERS = "outbox.consumer.orders";

    public static class Mailer {
        @Idempotent("billing")
        public void bill(String event) {}

        public void mail(String event, EventMetadata metadata) {}
    }

    private static Config config(Map<String, String> settings) {
        return new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(settings, "test", 100))
                .build();
    }

    private static ConsumerPlan plan(Map<String, String> settings) {
        List<ConsumerMethod> methods = Stream.of(Mailer.class.getDeclaredMethods())
                .filter(method -> !method.isSynthetic())
                .map(method -> new ConsumerMethod(Mailer.class, method, List.of("orders")))
                .toList();
        ConsumerFacts facts = new ConsumerFacts(methods, Set.of(), Set.of(), List.of(), false, false);
        return new ConsumerPlanner(facts, config(settings), Set.of(), false)
                .plan("orders", Set.of("orders"))
                .orElseThrow();
    }

    private static List<ConfigKey> unread(Map<String, String> settings) {
        ConfigKeys keys = new ConfigKeys(config(settings));
        List<ConsumerPlan> plans = List.of(plan(settings));
        return Setting.below("outbox.consumer.<").stream()
                .flatMap(setting -> keys.unread(setting, RetrySettings.scopes(setting, plans)).stream())
                .toList();
    }

    private static String verdict(RetryPolicy policy, Throwable failure) {
        return policy.ruleFor(failure)
                .map(rule -> rule.retryAfter().map(Duration::toString).orElse("permanent"))
                .orElse("attempt");
    }

    @Test
    void theKeysOfIsolationFallBackTooAndCanBeTurnedOffForOneConsumer() {
        Map<String, String> settings = Map.of(
                ORDERS + ".park-slower-than",
                "500ms",
                ORDERS + "@Mailer.circuit-breaker",
                "false",
                ORDERS + "@Mailer.park-slower-than",
                "off");
        ConsumerPlan plan = plan(settings);

        assertThat(plan.retries().of("billing").isolation())
                .isEqualTo(new IsolationSettings(Optional.of(Duration.ofMillis(500)), true));
        assertThat(plan.retries().of("Mailer").isolation()).isEqualTo(IsolationSettings.NONE);
        assertThat(KnownKeys.strangers(config(settings))).isEmpty();
        assertThat(unread(settings)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({".circuit-breaker, true", "@billing.circuit-breaker, true", "@Mailer.park-slower-than, 1s"})
    void aChannelsOwnKeyOfIsolationNeedsParking(String key, String value) {
        assertThatThrownBy(() -> plan(Map.of(ORDERS + key, value, ORDERS + ".on-failure", "retry")))
                .hasMessageContainingAll(
                        "'" + ORDERS + key + "' needs parking", "Set 'outbox.consumer.orders.on-failure' to 'park'");
    }

    @Test
    void eachValueFallsBackToTheChannelAndThenToTheApplication() {
        Map<String, String> settings = Map.of(
                "outbox.attempts.max-delay",
                "1min",
                ORDERS + ".attempts.max",
                "3",
                ORDERS + "@Mailer.attempts.max",
                "300",
                ORDERS + "@Mailer.attempts.min-delay",
                "10min");
        ConsumerPlan plan = plan(settings);

        var isolation = new IsolationSettings(Optional.empty(), true);
        assertThat(plan.retries().of("billing"))
                .isEqualTo(new RetryPolicy(
                        new Retry(3, Duration.ofSeconds(1), Duration.ofMinutes(1)), false, List.of(), isolation));
        assertThat(plan.retries().of("Mailer"))
                .isEqualTo(new RetryPolicy(
                        new Retry(300, Duration.ofMinutes(10), Duration.ofMinutes(10)), true, List.of(), isolation));
        assertThat(KnownKeys.strangers(config(settings))).isEmpty();
        assertThat(unread(settings)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"OUTBOX_CONSUMER_ORDERS_BILLING_ATTEMPTS_MAX, 0", "OUTBOX_CONSUMER_ORDERS_BILING_ATTEMPTS_MAX, 1"})
    void aVariableThatNamesNoConsumerIsWarnedOf(String variable, int warnings) {
        Map<String, String> settings = Map.of(variable, "3");

        assertThat(unread(settings)).hasSize(warnings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            .attempts.max               | 0                         | from 1 to 1000
            @billing.attempts.max       | 1001                      | from 1 to 1000
            @billing.attempts.min-delay | 2d                        | from PT0.001S to PT24H
            @billing.attempts.max-delay | 10ms                      | from PT1S to PT24H
            .permanent-failures         | IOException               | has no class 'IOException'
            .permanent-failures         | java.lang.String          | does not extend Throwable
            .permanent-failures         | java.lang.Error,java.lang.Error | Remove one
            .retry-after                | java.io.IOException       | java.net.ConnectException:30s
            .retry-after                | java.io.IOException:0     | from 1ms to 1d
            .retry-after                | java.io.IOException:2d    | from 1ms to 1d
            .retry-after                | java.io.IOException:soon  | from 1ms to 1d
            @biling.attempts.max        | 3                         | Did you mean 'outbox.consumer.orders@billing.attempts.max'?
            .billing.retry-after        | java.io.IOException:1s    | Did you mean 'outbox.consumer.orders@billing.retry-after'?
            """)
    void aMistakeFailsTheDeployment(String key, String value, String fix) {
        assertThatThrownBy(() -> plan(Map.of(ORDERS + key, value)))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining("'" + ORDERS + key + "'")
                .hasMessageContaining(fix);
    }

    @Test
    void theNarrowestListedClassDecidesThroughAnyWrapper() {
        RetryPolicies policies = plan(Map.of(
                        ORDERS + ".permanent-failures", "java.lang.Exception, java.io.FileNotFoundException",
                        ORDERS + ".retry-after", "java.io.IOException:30s",
                        ORDERS + "@Mailer.retry-after", "java.io.FileNotFoundException: 1h"))
                .retries();
        RetryPolicy billing = policies.of("billing");
        Exception wrapped = new EJBException(
                new TransactionalException("rolled back", new CompletionException(new ConnectException())));

        assertThat(verdict(billing, wrapped)).isEqualTo("PT30S");
        assertThat(verdict(billing, RedactedException.of(wrapped))).isEqualTo("PT30S");
        assertThat(verdict(billing, new FileNotFoundException())).isEqualTo("permanent");
        assertThat(verdict(policies.of("Mailer"), new FileNotFoundException())).isEqualTo("PT1H");
        assertThat(verdict(policies.of("Mailer"), new IOException())).isEqualTo("PT30S");
        assertThat(verdict(billing, new AssertionError())).isEqualTo("attempt");
        assertThat(verdict(billing, new IOException(new PermanentFailureException("invalid"))))
                .isEqualTo("permanent");
    }

    @ParameterizedTest
    @CsvSource({"1h, -5, PT1S", "1h, 0, PT1S", "20ms, 0, PT0.02S", "1h, 90, PT1M30S", "1s, 9223372036854775807, PT24H"})
    void aWaitIsNeitherATightLoopNorEndless(String minDelay, long seconds, Duration expected) {
        RetryPolicy policy =
                plan(Map.of(ORDERS + ".attempts.min-delay", minDelay)).retries().of("billing");

        assertThat(policy.ruleFor(new RetryAfterException("busy", Duration.ofSeconds(seconds)))
                        .flatMap(RetryPolicy.Rule::retryAfter))
                .contains(expected);
    }
}
