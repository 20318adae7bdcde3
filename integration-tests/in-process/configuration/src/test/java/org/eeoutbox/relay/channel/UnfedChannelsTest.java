package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Inject;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.testing.internal.RelayContainer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without Reactive Messaging, whatever would silently get or send nothing fails the deployment. */
class UnfedChannelsTest {

    @Dependent
    static class Plain {
        @Incoming("in")
        void on(String text) {}
    }

    @Dependent
    static class Typed {
        @Incoming("in")
        void on(String text, EventMetadata event) {}
    }

    @Dependent
    static class Mapper {
        @Incoming("in")
        @Outgoing("out")
        String map(String text) {
            return text;
        }
    }

    static class Generator {
        @Outgoing("out")
        String next() {
            return "";
        }
    }

    static class Sender {
        @Inject
        @Channel("out")
        Emitter<String> emitter;
    }

    @AfterEach
    void releaseConfig() {
        RelayContainer.releaseConfig();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Plain     |                                       | 'in' of @Incoming at           | 'mp.messaging.incoming.in.connector' is not set
            Plain     | incoming.in.connector=smallrye-kafka  | needs Reactive Messaging       | outbox-starter-payara
            Plain     | incoming.in.connector=outbox-absent   | is not in the application      | org.eeoutbox:outbox-absent
            Typed     | incoming.in.connector=smallrye-amqp   | 'smallrye-amqp', which needs   | mpReactiveMessaging-3.0
            Typed     | incoming.in.connector=smallrye-kafka  | needs Reactive Messaging       | use outbox-kafka
            Mapper    | incoming.in.connector=outbox-rabbitmq | $Mapper.map                    | are not @Outgoing
            Generator |                                       | 'out' of @Outgoing at          | Fire an @Outboxed event
            Sender    |                                       | 'out' of @Channel at           | Fire an @Outboxed event
            """)
    void anApplicationsChannel(String bean, String setting, String cause, String fix) throws Exception {
        Class<?> type = Class.forName(getClass().getName() + "$" + bean);

        assertThatThrownBy(() -> start(List.of(type), setting == null ? "a=b" : "mp.messaging." + setting))
                .hasStackTraceContaining(cause)
                .hasStackTraceContaining(fix);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            smallrye-kafka  | a=b           | 'smallrye-kafka', which needs Reactive Messaging | use outbox-kafka
            outbox-absent   | a=b           | is not in the application                        | org.eeoutbox:outbox-absent
            outbox-rabbitmq | enabled=false | orders.enabled' is 'false'                       | pause the channel
            """)
    void aChannelOfTheRelay(String connector, String attribute, String cause, String fix) {
        assertThatThrownBy(() -> start(
                        List.of(),
                        "outbox.channels=orders",
                        "mp.messaging.outgoing.orders.connector=" + connector,
                        "mp.messaging.outgoing.orders." + attribute))
                .hasStackTraceContaining(cause)
                .hasStackTraceContaining(fix);
    }

    @Test
    void aConsumerOfEventsThatGoToKafkaWithAnotherConnector() {
        assertThatThrownBy(() -> start(
                        List.of(Typed.class),
                        "outbox.channels=in",
                        "mp.messaging.outgoing.in.connector=outbox-kafka",
                        "mp.messaging.incoming.in-loopback.connector=smallrye-kafka"))
                .hasStackTraceContaining("'mp.messaging.incoming.in-loopback.*' has the connector 'smallrye-kafka'")
                .hasStackTraceContaining("outbox-starter-payara");
    }

    @Test
    void aDisabledChannelDeploys() {
        try (SeContainer container = start(
                List.of(Plain.class),
                "mp.messaging.incoming.in.connector=smallrye-kafka",
                "mp.messaging.incoming.in.enabled=false")) {
            assertThat(container.select(Plain.class).isResolvable()).isTrue();
        }
    }

    private static SeContainer start(List<Class<?>> beans, String... settings) {
        Map<String, String> values = Arrays.stream(settings)
                .map(setting -> setting.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        return RelayContainer.startWithoutMessaging(values, beans.toArray(Class<?>[]::new));
    }
}
