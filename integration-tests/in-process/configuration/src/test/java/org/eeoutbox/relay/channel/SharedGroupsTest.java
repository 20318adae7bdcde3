package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.relay.consumer.ConsumerDiscovery;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two channels that read one topic in one Kafka group would each get only a part of it. */
@NullMarked
class SharedGroupsTest {
    private static final String IN = "mp.messaging.incoming.";

    /** Only supplies the annotated types. */
    @AutoClose
    private static final SeContainer CDI = SeContainerInitializer.newInstance()
            .disableDiscovery()
            .addBeanClasses(Consumers.class)
            .initialize();

    private final Map<String, String> settings = new HashMap<>(Map.of(
            "mp.messaging.connector.outbox-kafka.bootstrap.servers",
            "kafka:9092",
            "mp.messaging.connector.outbox-kafka.group.id",
            "shop",
            IN + "orders.connector",
            "outbox-kafka",
            IN + "audit.connector",
            "outbox-kafka",
            IN + "audit.topics",
            "payments, orders"));

    public record Placed(String id) {}

    @Dependent
    public static class Consumers {
        @Incoming("orders")
        @Idempotent("billing")
        public void bill(Placed event) {}

        @Incoming("audit")
        @Idempotent("audit")
        public void audit(Placed event) {}
    }

    @Test
    void itIsRefused() {
        assertThatThrownBy(this::deploy)
                .hasMessageContainingAll(
                        "'audit' and 'orders'", "topic 'orders'", "group 'shop'", IN + "orders.group.id");
    }

    @ParameterizedTest
    @CsvSource({"group.id, billing", "topic, sales", "bootstrap.servers, other:9092", "enabled, false"})
    void channelsThatDoNotCompeteAreAccepted(String attribute, String value) {
        settings.put(IN + "orders." + attribute, value);

        assertThatCode(this::deploy).doesNotThrowAnyException();
    }

    private void deploy() {
        ConsumerDiscovery discovery = new ConsumerDiscovery();
        discovery.add(CDI.getBeanManager().createAnnotatedType(Consumers.class));
        Set<String> connectors = Set.of("outbox-kafka");
        MessagingKeysTest.deploy(new DeploymentFacts(
                MessagingKeysTest.config(settings),
                Set.of(),
                Set.of(),
                discovery.facts(),
                Map.of(),
                new MessagingSupport(true, false, connectors, connectors, true, true)));
    }
}
