package org.eeoutbox.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class KnownKeysTest {

    @ParameterizedTest
    @CsvSource({
        "outbox.shard,outbox.shards",
        "outbox.relay.heart-beat,outbox.relay.heartbeat",
        "outbox.payload.maxBytes,outbox.payload.max-bytes",
        "outbox.chanels,outbox.channels"
    })
    void aMisspeltKeyIsToldWithTheNearestOne(String wrong, String right) {
        assertThat(KnownKeys.strangers(config(Map.of(wrong, "1"))))
                .singleElement()
                .satisfies(sentence ->
                        assertThat(sentence).contains("'" + wrong + "'").contains("'" + right + "'"));
    }

    @Test
    void theEntriesOfAYamlListCountAsTheirKey() {
        assertThat(KnownKeys.strangers(
                        config(Map.of("outbox.channels", "a,b", "outbox.channels[0]", "a", "outbox.channels[1]", "b"))))
                .isEmpty();
        assertThat(KnownKeys.strangers(config(Map.of("outbox.chanels", "a", "outbox.chanels[0]", "a"))))
                .hasSize(1);
        assertThat(KnownKeys.strangers(config(Map.of("outbox.channels[0]", "a"))))
                .hasSize(1);
    }

    @Test
    void keysOfOthersAndOfMappedClassesAreNoneOfItsBusiness() {
        assertThat(KnownKeys.strangers(config(Map.of("outboxes.shards", "1", "outbox.event.\"a.B\".type", "b"))))
                .isEmpty();
    }

    /** WildFly lists a variable also as the key that it may be for. */
    @Test
    void aKeyThatWasGuessedFromAnEnvironmentVariableIsNoStranger() {
        assertThat(strangers("OUTBOX_RELAY_MAX_HOLD")).isEmpty();
        assertThat(strangers("OUTBOX_CHANNEL_MY_ORDERS_MAX_RATE")).isEmpty();
        assertThat(strangers("OUTBOX_CONSUMER_MY_ORDERS_BATCH_SIZE")).isEmpty();
        assertThat(strangers("OUTBOX_SERVICE_HOST")).isEmpty();
        assertThat(strangers("OUTBOX_PORT_8080_TCP_ADDR")).isEmpty();
        assertThat(strangers("OUTBOX_SHARD")).singleElement().asString().contains("'outbox.shards'");
    }

    @Test
    void theVariablesOfOutboxctlAreNoMistake() {
        assertThat(List.of("OUTBOX_URL", "OUTBOX_USER", "OUTBOX_PASSWORD", "OUTBOX_DRIVER"))
                .allSatisfy(variable -> assertThat(strangers(variable)).isEmpty());
        assertThat(KnownKeys.strangers(config(Map.of("outbox.url", "1")))).hasSize(1);
    }

    /** Payara lists it as it is written. */
    @Test
    void aVariableAloneDoesNotMapAClass() {
        String variable = "OUTBOX_EVENT__COM_ACME_SHIPPED__TYPE";
        assertThat(KnownKeys.strangers(config(Map.of(variable, "shipped"))))
                .singleElement()
                .asString()
                .contains("'" + variable + "' maps no event class");
        assertThat(KnownKeys.strangers(
                        config(Map.of(variable, "shipped", "outbox.event.\"com.acme.Shipped\".type", "sent"))))
                .isEmpty();
    }

    /** Payara lists a variable only as it is written. */
    @ParameterizedTest
    @CsvSource({
        "OUTBOX_INBOX_RETENSION,OUTBOX_INBOX_RETENTION",
        "outbox_inbox_retension,OUTBOX_INBOX_RETENTION",
        "OUTBOX_INBOXRETENTION,OUTBOX_INBOX_RETENTION",
        "OUTBOX_RELAI_MAX_HOLD,OUTBOX_RELAY_MAX_HOLD",
        "OUTBOX_CONSUMER_ORDERS_BATCH_SICE,OUTBOX_CONSUMER_<CHANNEL>_BATCH_SIZE"
    })
    void aMisspeltVariableIsReportedWithoutAGuessedKey(String wrong, String right) {
        assertThat(KnownKeys.strangers(config(Map.of(wrong, "1"))))
                .singleElement()
                .asString()
                .contains("'" + wrong + "'", "'" + right + "'");
    }

    @ParameterizedTest
    @CsvSource({
        "OUTBOX_URL", "OUTBOX_PASSWORD", "OUTBOX_PORT", "OUTBOX_RELAY_SERVICE_HOST", "OUTBOX_RELAY_SERVICE_PORT_HTTP",
        "OUTBOX_CONSUMER_PORT_8080_TCP_ADDR", "OUTBOX_DB_URL", "OUTBOX_VERSION", "OUTBOX_TESTS_PASSWORD", "OUTBOX__",
        "outbox_inbox_retention"
    })
    void aVariableThatIsRightOrMeantForOthersIsNotReported(String variable) {
        assertThat(KnownKeys.strangers(config(Map.of(variable, "1")))).isEmpty();
        assertThat(strangers(variable)).isEmpty();
    }

    @Test
    void aVariableThatAnExpressionReadsIsNotReported() {
        assertThat(KnownKeys.strangers(
                        config(Map.of("OUTBOX_PAYLOAD_KEY", "1", "outbox.payload.keys", "k1:${OUTBOX_PAYLOAD_KEY}"))))
                .isEmpty();
    }

    private static List<String> strangers(String variable) {
        String guessed = variable.toLowerCase(Locale.ROOT).replace('_', '.');
        return KnownKeys.strangers(config(Map.of(variable, "1", guessed, "1")));
    }

    @ParameterizedTest
    @EnumSource(Setting.class)
    void everySettingIsKnownAsAKeyAndAsAVariable(Setting setting) {
        String key = setting.key("shop.paid-orders");

        assertThat(KnownKeys.strangers(config(Map.of(key, "1")))).isEmpty();
        assertThat(strangers(KnownKeys.variable(key))).isEmpty();
        assertThat(KnownKeys.strangers(config(Map.of(KnownKeys.variable(key), "1"))))
                .isEmpty();
        assertThat(KnownKeys.strangers(config(Map.of(key + "x", "1")))).hasSize(1);
        assertThat(strangers(KnownKeys.variable(key + "x"))).hasSize(1);
    }

    @Test
    void everyDocumentedKeyIsKnown() throws IOException {
        Map<String, String> documented = Pattern.compile("^\\| `(outbox\\.[a-z.-]+)`", Pattern.MULTILINE)
                .matcher(Files.readString(Path.of("../docs/reference/configuration.md")))
                .results()
                .map((MatchResult row) -> row.group(1))
                .collect(Collectors.toMap(Function.identity(), key -> "1"));
        assertThat(documented).containsKey("outbox.shards");
        assertThat(KnownKeys.strangers(config(documented))).isEmpty();
    }

    private static Config config(Map<String, String> values) {
        return new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(values, "test", 100))
                .build();
    }
}
