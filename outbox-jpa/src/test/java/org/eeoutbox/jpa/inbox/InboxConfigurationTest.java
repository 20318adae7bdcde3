package org.eeoutbox.jpa.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.junit.jupiter.api.Test;

/** The edges of the inbox's checks at deployment. */
class InboxConfigurationTest {

    private static final String CHANNEL = "mp.messaging.incoming.in.";

    private static Config config(Map<String, String> values) {
        return new SmallRyeConfigBuilder().withDefaultValues(values).build();
    }

    private static List<String> check(String name, String connector, Map<String, String> values) {
        Config config = new SmallRyeConfigBuilder()
                .withDefaultValue(CHANNEL + "connector", connector)
                .withDefaultValues(values)
                .build();
        IdempotentMethod method = IdempotentMethod.of(ConsumerSignature.of(
                EventIdCheckTest.Consumers.class,
                Arrays.stream(EventIdCheckTest.Consumers.class.getMethods())
                        .filter(each -> each.getName().equals(name))
                        .findFirst()
                        .orElseThrow()));
        return new EventIdCheck("in", config).check(method, false);
    }

    @Test
    void switchesThatAreSetToTrueAreOn() {
        Map<String, String> cloudEvents = Map.of(CHANNEL + "cloud-events", "true");
        Map<String, String> deadLetters =
                Map.of(CHANNEL + "cloud-events", "true", CHANNEL + "failure-strategy", "dead-letter-queue");

        assertThatThrownBy(() -> check("body", "smallrye-kafka", Map.of(CHANNEL + "enabled", "true")))
                .hasMessageContaining("gets no event id");
        assertThat(check("cloudEvent", "smallrye-kafka", cloudEvents)).isEmpty();
        assertThat(check("record", "smallrye-kafka", deadLetters))
                .singleElement()
                .asString()
                .contains("loses its body");
    }

    @Test
    void aChannelInheritsItsConnectorsAttributes() {
        String batch = "mp.messaging.connector.smallrye-kafka.batch";

        assertThatThrownBy(() -> check("message", "smallrye-kafka", Map.of(batch, "true")))
                .hasMessageContaining("batch=false");
        assertThat(check("message", "smallrye-kafka", Map.of(batch, "true", CHANNEL + "batch", "false")))
                .isEmpty();
    }

    @Test
    void jmsChannelsAreCheckedToo() {
        assertThatThrownBy(() -> check("body", "smallrye-jms", Map.of())).hasMessageContaining("gets no event id");
    }

    @Test
    void anEqualRetentionIsLongEnough() {
        assertThat(RetentionAdvice.of(config(Map.of(
                        "outbox.inbox.retention", "P7D",
                        "outbox.inbox.redelivery-horizon", "P7D",
                        "outbox.retention", "P7D"))))
                .isEmpty();
    }
}
