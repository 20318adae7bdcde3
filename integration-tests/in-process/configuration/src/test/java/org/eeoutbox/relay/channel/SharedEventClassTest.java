package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.eeoutbox.relay.PendingLogMessage;
import org.eeoutbox.relay.consumer.ConsumerDiscovery;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer on Quarkus that names no connector, and shares the {@code @Outboxed} class of its producer. */
@NullMarked
class SharedEventClassTest {

    private static final Set<String> KAFKA = Set.of("outbox-kafka");
    private static final String CONNECTOR = "mp.messaging.incoming.payments.connector";

    /** Only supplies the annotated types. */
    private static final SeContainer CDI = SeContainerInitializer.newInstance()
            .disableDiscovery()
            .addBeanClasses(Ledger.class)
            .initialize();

    public interface Payment {}

    @Outboxed(aggregate = "payment", type = "paid", channel = "payments")
    public record Paid(@AggregateId String id) implements Payment {}

    @Dependent
    public static class Ledger {
        @Incoming("payments")
        public void on(Paid event) {}
    }

    record FiresIt(Event<Paid> events) {}

    record FiresItsInterface(Event<Payment> events) {}

    record FiresAnything(Event<Object> events) {}

    record FiresAnother(Event<String> events) {}

    @AfterAll
    static void stop() {
        CDI.close();
    }

    @Test
    void theChannelStaysLocalWithAWarning() {
        DeploymentPlan plan = plan(FiresAnother.class, true, Map.of());

        assertThat(plan.channel("payments").isLocal()).isTrue();
        assertThat(warnings(plan)).singleElement().asString().contains(CONNECTOR + "=outbox-kafka");
    }

    @Test
    void theLineOfTheWarningConnectsTheChannel() {
        DeploymentPlan plan = plan(
                FiresAnother.class,
                true,
                Map.of(
                        CONNECTOR,
                        "outbox-kafka",
                        "mp.messaging.incoming.payments.group.id",
                        "ledger",
                        "mp.messaging.connector.outbox-kafka.bootstrap.servers",
                        "localhost:9092"));

        assertThat(plan.consumers().get(0).subscription()).isPresent();
        assertThat(warnings(plan)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(classes = {FiresIt.class, FiresItsInterface.class, FiresAnything.class})
    void anApplicationThatMayFireTheClassIsNotWarned(Class<?> producer) {
        assertThat(warnings(plan(producer, true, Map.of()))).isEmpty();
    }

    @Test
    void anIncomingKeyOutweighsAnEventOfObject() {
        assertThat(warnings(plan(FiresAnything.class, true, Map.of("mp.messaging.incoming.payments.topic", "paid"))))
                .hasSize(1);
    }

    @Test
    void aChannelThatIsMeantToBeLocalIsNotReported() {
        assertThat(warnings(plan(FiresAnother.class, true, Map.of("outbox.channels", "payments"))))
                .isEmpty();
        assertThat(warnings(plan(FiresAnother.class, false, Map.of()))).isEmpty();
    }

    private static DeploymentPlan plan(Class<?> producer, boolean besideMessaging, Map<String, String> settings) {
        ConsumerDiscovery discovery = new ConsumerDiscovery();
        for (Class<?> type : List.of(Paid.class, Ledger.class, producer)) {
            discovery.add(CDI.getBeanManager().createAnnotatedType(type));
        }
        return MessagingKeysTest.deploy(new DeploymentFacts(
                MessagingKeysTest.config(settings),
                Set.of(Paid.class.getAnnotation(Outboxed.class)),
                Set.of(),
                discovery.facts(),
                Map.of(),
                new MessagingSupport(true, besideMessaging, KAFKA, KAFKA, true, true)));
    }

    private static List<String> warnings(DeploymentPlan plan) {
        return PlanLog.of(() -> plan.notices().forEach(PendingLogMessage::log)).stream()
                .filter(line -> line.contains("WARNING OUTBOX-385"))
                .toList();
    }
}
