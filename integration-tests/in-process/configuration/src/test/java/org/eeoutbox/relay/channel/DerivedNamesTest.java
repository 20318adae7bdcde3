package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.relay.PendingLogMessage;
import org.eeoutbox.relay.consumer.ConsumerDiscovery;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The advice to pin the name under which a broker keeps a channel's backlog. */
@NullMarked
class DerivedNamesTest {
    private static final String IN = "mp.messaging.incoming.orders.";
    private static final String DERIVED_NAMES = "outbox.messaging.derived-names";
    private static final Set<String> CONNECTORS = Set.of("outbox-kafka", "outbox-rabbitmq", "outbox-jms");

    /** Only supplies the annotated types. */
    private static final SeContainer CDI = SeContainerInitializer.newInstance()
            .disableDiscovery()
            .addBeanClasses(Plain.class)
            .initialize();

    public record Placed(String id) {}

    @Dependent
    public static class Plain {
        @Incoming("orders")
        public void on(Placed event) {}
    }

    @Dependent
    public static class Billing {
        @Incoming("orders")
        @Idempotent("billing")
        public void on(Placed event) {}
    }

    @Dependent
    public static class Audit {
        @Incoming("orders")
        @Idempotent("audit")
        public void on(Placed event) {}
    }

    @AfterAll
    static void stop() {
        CDI.close();
    }

    @ParameterizedTest
    @CsvSource({
        "outbox-kafka, bootstrap.servers, localhost:9092, group.id",
        "outbox-rabbitmq, exchange.name, orders, queue.name",
        "outbox-jms, destination-type, topic, subscription"
    })
    void theLoggedLineKeepsTheNameWhenAConsumerIsAdded(String connector, String key, String value, String attribute) {
        Map<String, String> settings = new HashMap<>(Map.of(
                IN + "connector",
                connector,
                IN + key,
                value,
                "outbox.messaging.strict",
                "true",
                DERIVED_NAMES,
                "true"));
        String line = " " + IN + attribute + "=";
        assertThat(advice(settings, Billing.class))
                .singleElement()
                .asString()
                .startsWith("INFO")
                .endsWith(line + "billing.orders");
        assertThat(advice(settings, Billing.class, Audit.class))
                .singleElement()
                .asString()
                .endsWith(line + "audit.orders");
        assertThat(advice(settings, Plain.class))
                .singleElement()
                .asString()
                .startsWith("WARNING")
                .contains(line);

        settings.remove(DERIVED_NAMES);
        assertThatThrownBy(() -> plan(settings, Billing.class))
                .hasMessageContaining("\n" + line.strip() + "billing.orders\n");

        settings.put(IN + attribute, "billing.orders");

        assertThat(advice(settings, Billing.class, Audit.class)).isEmpty();
        assertThat(plan(settings, Billing.class, Audit.class)
                        .consumers()
                        .get(0)
                        .subscription()
                        .orElseThrow()
                        .properties()
                        .value(attribute))
                .contains("billing.orders");
    }

    @Test
    void aJmsQueueHasNoSubscriptionToPin() {
        assertThat(advice(Map.of(IN + "connector", "outbox-jms"), Billing.class))
                .isEmpty();
    }

    private static List<String> advice(Map<String, String> settings, Class<?>... consumers) {
        DeploymentPlan plan = plan(settings, consumers);
        return PlanLog.of(() -> plan.notices().forEach(PendingLogMessage::log)).stream()
                .filter(line -> line.matches(".* OUTBOX-(336|364|388|389) .*"))
                .toList();
    }

    private static DeploymentPlan plan(Map<String, String> settings, Class<?>... consumers) {
        ConsumerDiscovery discovery = new ConsumerDiscovery();
        for (Class<?> type : consumers) {
            discovery.add(CDI.getBeanManager().createAnnotatedType(type));
        }
        return MessagingKeysTest.deploy(new DeploymentFacts(
                MessagingKeysTest.config(settings),
                Set.of(),
                Set.of(),
                discovery.facts(),
                Map.of(),
                new MessagingSupport(true, false, CONNECTORS, CONNECTORS, true, true)));
    }
}
