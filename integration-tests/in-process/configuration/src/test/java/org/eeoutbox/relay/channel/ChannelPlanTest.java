package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ChannelProperties;
import org.eeoutbox.relay.consumer.ConsumerFacts;
import org.eeoutbox.relay.consumer.ConsumerMethod;
import org.eeoutbox.relay.consumer.ConsumerPlan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is planned for a channel, by its method's signature, its source, its connector and the packaging. */
class ChannelPlanTest {

    private static final String CHANNEL = "orders";
    private static final Set<String> OWN = Set.of("outbox-jms", "outbox-kafka", "outbox-rabbitmq");

    private static final Map<String, MessagingSupport> PACKAGINGS = Map.of(
            "war", MessagingSupport.of(true, true, false, OWN, Set.of()),
            // Without an implementation of Reactive Messaging.
            "bare", MessagingSupport.of(true, false, false, OWN, Set.of()),
            "no connectors", MessagingSupport.of(true, false, false, Set.of(), Set.of()),
            // The outbox is in the EAR's lib directory.
            "ear", MessagingSupport.of(true, true, true, OWN, Set.of()),
            // Several WARs of an EAR contain the outbox and its connectors.
            "wars", MessagingSupport.of(true, true, false, OWN, OWN));

    private static final Map<String, String> PROBLEMS = Map.of(
            "!source", "no @Outboxed event names that channel",
            "!rm", "needs Reactive Messaging, which this application lacks",
            "!type", "has unsupported parameters",
            "!loop", "Configure the channel 'mp.messaging.incoming.orders-loopback.*'",
            "!ear", "in this EAR the outbox feeds its connector");

    private static final List<String> SIGNATURES =
            List.of("event", "plain", "text", "message", "inboxText", "inboxMessage", "connectorType");

    @ConsumedEvent(type = "placed")
    record Placed(int amount) {}

    record Plain(int amount) {}

    static class Signatures {
        void event(Placed event) {}

        void plain(Plain event) {}

        void text(String event) {}

        void message(Message<String> event) {}

        @Idempotent("billing")
        void inboxText(String event) {}

        @Idempotent("billing")
        void inboxMessage(Message<String> event) {}

        void connectorType(ConsumerRecord<String, String> event) {}
    }

    /**
     * The sources are: {@code none}; {@code outbox}, a channel of the outbox with that outgoing connector; {@code both}, the
     * same with a configured loopback; {@code incoming}; and {@code decoded}, incoming with a deserializer of its own.
     *
     * <p>The outbox calls a method with the relay's events ({@code local}), from a {@code stream} of Reactive Messaging or
     * from a {@code direct} connector; or it leaves the method to Reactive Messaging ({@code rm}); or the deployment fails.
     */
    @ParameterizedTest(name = "{0} {1} in {2}")
    @CsvSource(delimiter = '|', textBlock = """
            # source | connector       | packagings        | relay   | event   plain  text   message inboxText inboxMessage connectorType
            none     |                 | war ear wars      |         | !source rm     rm     rm      !source   rm           rm
            none     |                 | bare              |         | !source !rm    !rm    !rm     !source   !rm          !rm
            outbox   |                 | war bare ear wars | LOCAL   | local   local  local  local   local     local        !type
            outbox   | smallrye-kafka  | war ear wars      | EMITTER | stream  stream stream stream  stream    stream       !type
            outbox   | smallrye-kafka  | bare              |         | !rm     !rm    !rm    !rm     !rm       !rm          !type
            outbox   | liberty-kafka   | war ear wars      | EMITTER | stream  stream stream stream  stream    stream       !type
            outbox   | liberty-kafka   | bare              |         | !rm     !rm    !rm    !rm     !rm       !rm          !type
            outbox   | outbox-kafka    | war               | EMITTER | stream  stream stream stream  stream    stream       !type
            outbox   | outbox-kafka    | wars              | DIRECT  | stream  stream stream stream  stream    stream       !type
            outbox   | outbox-kafka    | bare ear          | DIRECT  | direct  direct direct direct  direct    direct       !type
            both     | outbox-kafka    | bare ear wars     | DIRECT  | direct  direct direct direct  direct    direct       !type
            outbox   | outbox-rabbitmq | war               | EMITTER | stream  stream stream stream  stream    stream       !type
            outbox   | outbox-rabbitmq | bare ear wars     | DIRECT  | direct  direct direct direct  direct    direct       !type
            outbox   | outbox-jms      | war               | EMITTER | stream  stream stream stream  stream    stream       !type
            outbox   | outbox-jms      | bare ear wars     | DIRECT  | direct  direct direct direct  direct    direct       !type
            outbox   | smallrye-amqp   | war bare ear wars |         | !loop   !loop  !loop  !loop   !loop     !loop        !type
            both     | outbox-jms      | war               | EMITTER | stream  stream stream stream  stream    stream       !type
            both     | outbox-jms      | bare ear wars     | DIRECT  | direct  direct direct direct  direct    direct       !type
            both     | smallrye-amqp   | war ear wars      | EMITTER | stream  stream stream stream  stream    stream       !type
            both     | smallrye-amqp   | bare              |         | !rm     !rm    !rm    !rm     !rm       !rm          !type
            incoming | smallrye-kafka  | war ear wars      |         | stream  stream rm     rm      stream    rm           rm
            incoming | smallrye-kafka  | bare              |         | !rm     !rm    !rm    !rm     !rm       !rm          !rm
            incoming | liberty-kafka   | war ear wars      |         | stream  stream rm     rm      stream    rm           rm
            incoming | liberty-kafka   | bare              |         | !rm     !rm    !rm    !rm     !rm       !rm          !rm
            decoded  | smallrye-kafka  | war ear wars      |         | stream  rm     rm     rm      stream    rm           rm
            incoming | outbox-kafka    | war               |         | stream  stream rm     rm      stream    rm           rm
            incoming | outbox-kafka    | ear wars          |         | direct  direct direct direct  direct    direct       !ear
            incoming | outbox-kafka    | bare              |         | direct  direct direct direct  direct    direct       !rm
            incoming | smallrye-amqp   | war ear wars      |         | stream  rm     rm     rm      stream    rm           rm
            incoming | smallrye-amqp   | bare              |         | !rm     !rm    !rm    !rm     !rm       !rm          !rm
            incoming | outbox-jms      | war               |         | stream  stream rm     rm      stream    rm           rm
            incoming | outbox-jms      | ear wars          |         | direct  direct direct direct  direct    direct       !ear
            incoming | outbox-jms      | bare              |         | direct  direct direct direct  direct    direct       !rm
            incoming | outbox-rabbitmq | war               |         | stream  stream rm     rm      stream    rm           rm
            incoming | outbox-rabbitmq | ear wars          |         | direct  direct direct direct  direct    direct       !ear
            incoming | outbox-rabbitmq | bare              |         | direct  direct direct direct  direct    direct       !rm
            """)
    void plansAChannel(
            String source, String connector, String packagings, ChannelPlan.Transport relay, String callers) {
        for (String packaging : packagings.split(" ", -1)) {
            List<DeploymentFacts> facts = SIGNATURES.stream()
                    .map(signature -> facts(signature, packaging, settings(source, connector)))
                    .toList();

            assertThat(facts.stream().map(ChannelPlanTest::caller))
                    .as("%s in %s", SIGNATURES, packaging)
                    .containsExactly(callers.split(" +"));
            assertThat(new ChannelPlanner(facts.get(0))
                            .plan()
                            .channel(CHANNEL)
                            .outgoing()
                            .map(ChannelPlan.Outgoing::transport)
                            .orElse(null))
                    .as("the relay in %s", packaging)
                    .isEqualTo(relay);
        }
    }

    @ParameterizedTest
    @CsvSource({"war, smallrye-kafka", "wars, smallrye-kafka", "bare, outbox-kafka", "ear, outbox-kafka"})
    void aWarWithReactiveMessagingKeepsReadingItsOwnTopicThroughTheServersConnector(
            String packaging, String connector) {
        DeploymentPlan plan = new ChannelPlanner(facts("event", packaging, settings("outbox", "outbox-kafka"))).plan();

        assertThat(incoming(plan).value("connector")).contains(connector);
    }

    @ParameterizedTest
    @CsvSource({"earliest, true", "latest, false", "by_duration:PT1H, false"})
    void smallRyeDropsRevokedEventsOnlyIfTheNextOwnerWillReadThem(String reset, boolean drops) {
        Map<String, String> settings = settings("incoming", "smallrye-kafka");
        settings.put("mp.messaging.incoming.orders.auto.offset.reset", reset);

        DeploymentPlan plan = new ChannelPlanner(facts("event", "war", settings)).plan();

        assertThat(incoming(plan).value("consumer-rebalance-listener.name").isPresent())
                .isEqualTo(drops);
    }

    @Test
    void refiningAddsWhatOnlyTheBeansTellAndLeavesTheFirstPlanAsItIs() {
        Map<String, String> settings = settings("incoming", "smallrye-kafka");
        settings.put("outbox.consumer.orders.on-failure", "quarantine");
        ChannelPlanner planner = new ChannelPlanner(facts("inboxText", "war", settings));
        DeploymentPlan early = planner.plan();

        DeploymentPlan refined = planner.refine(
                early,
                new DeploymentFacts.Late(
                        map -> Map.of("group.id", "mine"), true, channel -> Set.of("billing"), warning -> {}));

        assertThat(early.relayed()).isEmpty();
        assertThat(incoming(early).defaults()).containsEntry("group.id", "billing.orders");
        assertThat(refined.relayed()).containsExactly("orders@billing");
        assertThat(incoming(refined).defaults()).doesNotContainKey("group.id");
    }

    /** A setting is one of the consumers, of the incoming channel, or of SmallRye's configuration map. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # connector    | setting                                          | attribute                        | value            | warning
            smallrye-kafka |                                                  | isolation.level                  | read_committed   |
            smallrye-kafka | incoming isolation.level=read_uncommitted        | isolation.level                  | read_uncommitted |
            smallrye-kafka | incoming enable.auto.commit=TRUE                 | enable.auto.commit               | false            | =true' is ignored
            smallrye-kafka | map enable.auto.commit=true                      | enable.auto.commit               | false            | =true' is ignored
            smallrye-kafka | map group.id=mine                                | group.id                         | mine             |
            smallrye-kafka | map consumer-rebalance-listener.name=mine        | consumer-rebalance-listener.name |                  |
            smallrye-kafka | consumer concurrency=4                           | max.poll.records                 | 20               | orders.connector=outbox-kafka
            smallrye-kafka | consumer on-failure=park                         | max.poll.records                 | 20               | orders.connector=outbox-kafka
            liberty-kafka  |                                                  | isolation.level                  | read_committed   | orders.connector=outbox-kafka
            liberty-kafka  | incoming enable.auto.commit=true                 | enable.auto.commit               | false            | =true' is ignored
            liberty-kafka  | consumer on-failure=retry                        | max.poll.interval.ms             |                  | does not poll
            liberty-kafka  | consumer on-failure=skip                         | max.poll.interval.ms             | 900000           | does not poll
            liberty-kafka  | consumer on-failure=nack                         | max.poll.interval.ms             | 900000           | does not poll
            liberty-kafka  | incoming enabled=false                           | enabled                          | false            |
            """)
    void correctsAServersKafkaConnector(
            String connector, String setting, String attribute, String value, String warning) {
        Map<String, String> settings = settings("incoming", connector);
        // A channel that parks reads ahead, of which a row of its own warns.
        settings.put("outbox.consumer.orders.on-failure", "retry");
        settings.put("outbox.messaging.derived-names", "true");
        Map<String, Object> map = new HashMap<>();
        if (setting != null) {
            String[] parts = setting.split("[ =]", -1);
            switch (parts[0]) {
                case "map" -> map.put(parts[1], parts[2]);
                case "consumer" -> settings.put("outbox.consumer.orders." + parts[1], parts[2]);
                default -> settings.put("mp.messaging.incoming.orders." + parts[1], parts[2]);
            }
        }
        ChannelPlanner planner = new ChannelPlanner(facts("inboxText", "war", settings));
        DeploymentPlan plan = planner.refine(
                planner.plan(), new DeploymentFacts.Late(name -> map, true, channel -> Set.of("billing"), text -> {}));

        ChannelProperties incoming =
                plan.consumers().get(0).incoming().orElseThrow().properties();
        assertThat(incoming.value(attribute).orElse(null)).isEqualTo(value);
        assertThat(incoming.keys().contains(incoming.prefix() + attribute)).isEqualTo(value != null);
        String logged = plan.notices().toString();
        if (warning == null) {
            assertThat(logged).doesNotContain("CONNECTOR_WARNING");
        } else {
            assertThat(logged).contains("CONNECTOR_WARNING", warning);
        }
    }

    @Test
    void aMissingConnectorIsNamedRatherThanItsLoopbacksFallback() {
        DeploymentFacts facts = facts("event", "no connectors", settings("outbox", "outbox-kafka"));

        assertThat(new ChannelPlanner(facts).plan().problems())
                .singleElement()
                .extracting(Throwable::getMessage)
                .asString()
                .contains("Add the dependency org.eeoutbox:outbox-kafka");
    }

    private static ChannelProperties incoming(DeploymentPlan plan) {
        return plan.subscriptions().get(CHANNEL).properties();
    }

    static Map<String, String> settings(String source, String connector) {
        Map<String, String> settings = new HashMap<>();
        List<String> channels =
                switch (source) {
                    case "outbox" -> List.of("outgoing.orders");
                    case "both" -> List.of("outgoing.orders", "incoming.orders-loopback");
                    default -> List.of("incoming.orders");
                };
        if (channels.contains("outgoing.orders")) {
            settings.put("outbox.channels", CHANNEL);
        }
        if (connector != null) {
            channels.forEach(channel -> settings.put("mp.messaging." + channel + ".connector", connector));
            if (connector.endsWith("kafka")) {
                settings.put("mp.messaging.connector." + connector + ".bootstrap.servers", "localhost:9092");
            }
        }
        if (source.equals("decoded")) {
            settings.put("mp.messaging.incoming.orders.value.deserializer", "com.acme.PlainDeserializer");
        }
        return settings;
    }

    static DeploymentFacts facts(String signature, String packaging, Map<String, String> settings) {
        List<ConsumerMethod> methods = Arrays.stream(Signatures.class.getDeclaredMethods())
                .filter(method -> method.getName().equals(signature))
                .map(method -> new ConsumerMethod(Signatures.class, method, List.of(CHANNEL)))
                .toList();
        return new DeploymentFacts(
                new SmallRyeConfigBuilder()
                        .withSources(new PropertiesConfigSource(settings, "test", 100))
                        .build(),
                Set.of(),
                Set.of(),
                new ConsumerFacts(methods, Set.of(), Set.of(), List.of(), false, false),
                Map.of(),
                PACKAGINGS.get(packaging));
    }

    private static String caller(DeploymentFacts facts) {
        DeploymentPlan plan = new ChannelPlanner(facts).plan();
        if (!plan.problems().isEmpty()) {
            return name(plan.problems().stream());
        }
        return plan.channel(CHANNEL).consumers().map(ChannelPlanTest::source).orElseGet(() -> {
            try {
                new UnfedChannels(facts.messaging(), facts.config()).requireFed(CHANNEL, "the method");
                return "rm";
            } catch (OutboxConfigurationException e) {
                return name(Stream.of(e));
            }
        });
    }

    private static String source(ConsumerPlan plan) {
        return plan.incoming().map(each -> each.direct() ? "direct" : "stream").orElse("local");
    }

    /** The whole message of a problem that the table has no name for. */
    private static String name(Stream<OutboxConfigurationException> problems) {
        return problems.map(problem -> PROBLEMS.entrySet().stream()
                        .filter(known -> problem.getMessage().contains(known.getValue()))
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse(problem.getMessage()))
                .collect(Collectors.joining(" and "));
    }
}
