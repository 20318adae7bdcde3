package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.errors.AuthenticationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tests of SmallRye's Kafka connector, over {@code outbox-kafka}. */
class OutboxKafkaChannelIT extends KafkaChannelIT {

    @Override
    protected Map<String, String> attributes(String channel) {
        Map<String, String> attributes = super.attributes(channel);
        attributes.keySet().removeAll(Set.of("value.serializer", "acks", "lazy-client"));
        attributes.put("connector", "outbox-kafka");
        if (channel.equals("login")) {
            new Secrets().ofLogin().forEach((name, value) -> attributes.put(name, value.toString()));
        }
        return attributes;
    }

    /** The connector discards such a producer, and its metrics. */
    @Override
    void awaitRefusedLogin(String channel) {
        pollUntil(() -> failures.stream().anyMatch(AuthenticationException.class::isInstance));
    }

    @Test
    void eventsAlsoLeaveIfTheClientHasGivenUpResolvingTheBrokersName() throws Exception {
        more.put("bootstrap.resolve.timeout.ms", "100");
        publishLate("unresolved");
    }

    /** This connector reads no maps, so it rejects a reference to one. */
    @Test
    @Override
    @Tag("guard")
    void aConfigurationMapThatBreaksOrderFailsTheDeployment() {
        more.put("kafka-configuration", "default-kafka-broker");
        assertThatThrownBy(() -> start("mapped", RoundRobin.class))
                .hasStackTraceContaining("only smallrye-kafka reads it");
    }

    @ParameterizedTest
    @CsvSource({"compression.type, zip, invalid producer property", "request.timeout.ms, 4000, (4000)"})
    void anInvalidPropertyFailsTheDeployment(String property, String value, String message) {
        more.put(property, value);
        assertThatThrownBy(() -> start("invalid"))
                .hasStackTraceContaining(property)
                .hasStackTraceContaining(message);
    }

    @ParameterizedTest
    @CsvSource({
        "topic, orders, true",
        "destination-template, events.{eventType}, false",
        "partitioner.class, java.lang.Object, false",
        "interceptor.classes, java.lang.Object, false"
    })
    @Tag("guard")
    void pipelinesOnlyIfTheKeyDecidesThePartition(String property, String value, boolean expected) {
        more.put(property, value);
        start("idle");

        assertThat(container()
                        .select(ChannelExtension.class)
                        .get()
                        .destinations(container())
                        .byChannel()
                        .apply("idle")
                        .pipelines())
                .isEqualTo(expected);
    }
}
