package org.eeoutbox.it.classes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.bind.annotation.JsonbNumberFormat;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.AggregateId;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.it.classes.LombokEvents.Bean;
import org.eeoutbox.it.classes.LombokEvents.Built;
import org.eeoutbox.it.classes.LombokEvents.WithoutCreator;
import org.eeoutbox.jackson.JacksonPayloads;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.spi.PayloadDeserializer;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the deployment and the contract test report about the classes that consumers take. */
class ConsumerClassesTest {

    private static final String IN = "mp.messaging.incoming.payments.";
    private static final String LENIENT = "outbox.payload.strict-consumers=false";
    private static final String KAFKA = IN + "connector=smallrye-kafka";
    private static final String GROUP = IN + "group.id=billing";
    private static final List<Class<?>> WITH_JSONB = List.of(JacksonPayloads.class);
    private static final List<Class<?>> WITH_JACKSON = List.of();
    private static final Logger LOG = Logger.getLogger("org.eeoutbox.consumer");
    private static final List<String> WARNINGS = new CopyOnWriteArrayList<>();
    private static final List<Object> RECEIVED = new CopyOnWriteArrayList<>();

    public record Payment(@JsonProperty("amount_cents") long cents) {}

    @ApplicationScoped
    public static class Billing {
        @Incoming("payments")
        public void on(Payment payment, EventMetadata event) {
            RECEIVED.add(payment);
        }
    }

    @ApplicationScoped
    public static class Batches {
        @Incoming("payments")
        public void on(Message<List<Payment>> payments, EventMetadata event) {}
    }

    @ApplicationScoped
    public static class Immutable {
        @Incoming("payments")
        public void on(WithoutCreator order) {}
    }

    @ApplicationScoped
    public static class ForJackson {
        public record Orders(List<Built> lombok, KotlinData kotlin) {}

        @Incoming("payments")
        public void on(Orders orders) {}
    }

    @ApplicationScoped
    public static class ForJsonb {
        public record JsonbOrders(Bean lombok, KotlinRecord kotlin) {}

        @Outboxed(aggregate = "order", type = "changed", channel = "changes")
        public sealed interface Changed {
            @AggregateId
            String id();
        }

        /** The alias is for a REST resource. JSON-B both writes and reads the event. */
        public record Paid(@JsonAlias("key") String id) implements Changed {}

        @Incoming("payments")
        public void on(JsonbOrders orders) {}

        @Incoming("changes")
        public void on(Changed change) {}
    }

    @ApplicationScoped
    public static class Formatted {
        public record Price(@JsonbNumberFormat("#0.00") BigDecimal amount) {}

        public record Offer(List<Price> prices) {}

        @Incoming("payments")
        public void on(Offer offer) {}
    }

    @ApplicationScoped
    public static class OwnDeserializer implements PayloadDeserializer {
        @Override
        public Object deserialize(byte[] payload, Type type) {
            return new Payment(payload.length);
        }
    }

    @BeforeAll
    static void listen() {
        LOG.setFilter(line -> !line.getMessage().startsWith("OUTBOX-108")
                || !WARNINGS.add(new SimpleFormatter().formatMessage(line)));
    }

    @AfterEach
    void forget() {
        WARNINGS.clear();
        RECEIVED.clear();
        System.clearProperty("updateOutboxContract");
    }

    @AfterAll
    static void stopListening() {
        LOG.setFilter(null);
    }

    private static void deploy(List<Class<?>> excluded, Map<String, String> settings, Class<?>... beans)
            throws Exception {
        Map<String, String> config =
                new HashMap<>(Map.of(IN + "connector", "smallrye-kafka", IN + "group.id", "billing"));
        config.putAll(settings);
        try (Container container = new Container()) {
            container.start(Deployment.of(ConsumerClassesTest.class).change(List.of(beans), excluded), config);
            assertThat(container
                            .beans()
                            .select(ChannelExtension.class)
                            .get()
                            .registry(container.beans())
                            .channelNames())
                    .contains("payments");
        }
    }

    @Test
    void theDeploymentFailsWithAllProblemsAtOnce() {
        assertThatThrownBy(() -> deploy(WITH_JSONB, Map.of(), Batches.class, Immutable.class, ForJackson.class))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContainingAll(
                        "Batches.on of channel 'payments'",
                        "@JsonProperty on cents",
                        "org.eeoutbox:outbox-jackson",
                        "WithoutCreator",
                        "Built",
                        "KotlinData",
                        "outbox.payload.strict-consumers=false");
    }

    @Test
    void theNamedKeyTurnsTheFailureIntoAWarning() throws Exception {
        deploy(WITH_JSONB, Map.of("outbox.payload.strict-consumers", "false"), Billing.class, Batches.class);
        assertThat(WARNINGS).singleElement().asString().contains("@JsonProperty on cents");
    }

    @Test
    void aNumberFormatWithoutALocaleIsRefused() {
        assertThatThrownBy(() -> deploy(WITH_JSONB, Map.of(), Formatted.class))
                .hasMessageContainingAll("'payments'", "Price.amount", "locale = ");
    }

    @Test
    void aNumberFormatThatJacksonIgnoresNeedsNoLocale() throws Exception {
        deploy(WITH_JACKSON, Map.of(), Formatted.class);
        assertThat(WARNINGS).noneMatch(warning -> warning.contains("locale"));
    }

    @Test
    void jacksonNeedsACreatorToo() {
        assertThatThrownBy(() -> deploy(WITH_JACKSON, Map.of(), Immutable.class, ForJackson.class))
                .hasMessageContainingAll(
                        "Jackson cannot create", "WithoutCreator", "@Jacksonized", "jackson-module-kotlin");
    }

    @Test
    void readableClassesAndOtherDeserializersPass() throws Exception {
        deploy(WITH_JSONB, Map.of(), ForJsonb.class);
        deploy(WITH_JSONB, Map.of(), Billing.class, OwnDeserializer.class);
        deploy(WITH_JSONB, Map.of(IN + "value.deserializer", "shop.PaymentDeserializer"), Billing.class);
        deploy(WITH_JACKSON, Map.of(), ForJackson.class, KotlinMapper.class);
        assertThat(WARNINGS).isEmpty();
    }

    @Nested
    @OutboxTest(
            beans = Billing.class,
            config = {KAFKA, GROUP})
    class WithOutboxJackson {
        @Test
        void theValueArrives(TestOutbox outbox) {
            outbox.receive("payments", "paid", "{\"amount_cents\":1250}");
            assertThat(RECEIVED).containsExactly(new Payment(1250));
            assertThat(WARNINGS).isEmpty();
        }
    }

    @Nested
    @OutboxTest(
            beans = {Billing.class, WithoutCreator.class},
            exclude = JacksonPayloads.class,
            config = {LENIENT, KAFKA, GROUP})
    class WithAMisreadClassAllowed {
        @Test
        void aWorkingProgramIsWarnedAndKeepsItsContract(TestOutbox outbox, @TempDir Path folder) {
            outbox.receive("payments", "paid", "{\"cents\":1250}");
            assertThat(RECEIVED).containsExactly(new Payment(1250));

            // No consumer takes the class without a creator.
            for (String update : List.of("true", "false")) {
                System.setProperty("updateOutboxContract", update);
                outbox.assertContract(
                        folder.resolve("contract.json"), new Payment(1250), new WithoutCreator("1", BigDecimal.TEN));
            }
            assertThat(WARNINGS).singleElement().asString().contains("Billing.on", "outbox-jackson");
        }
    }

    @Nested
    @OutboxTest(
            beans = Immutable.class,
            exclude = JacksonPayloads.class,
            config = {LENIENT, KAFKA, GROUP})
    class WithAnUnreadableClassAllowed {
        @Test
        void anUnreadableClassFailsTheContractEvenInAnUpdate(TestOutbox outbox, @TempDir Path folder) {
            Path file = folder.resolve("contract.json");
            for (String update : List.of("true", "false")) {
                System.setProperty("updateOutboxContract", update);
                assertThatThrownBy(() -> outbox.assertContract(file, new WithoutCreator("1", BigDecimal.TEN)))
                        .isInstanceOf(AssertionError.class)
                        .hasMessageContainingAll("'Immutable'", "@JsonbCreator", "-parameters");
            }
            assertThat(file).doesNotExist();
            assertThat(WARNINGS).singleElement().asString().contains("Immutable.on", "WithoutCreator");
        }
    }
}
