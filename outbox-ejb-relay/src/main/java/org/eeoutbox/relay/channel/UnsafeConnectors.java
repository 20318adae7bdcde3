package org.eeoutbox.relay.channel;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Explains why well-known connectors have no binding. The findings are from SmallRye Reactive Messaging 4.33. */
@NullMarked
final class UnsafeConnectors {

    private UnsafeConnectors() {}

    /** Continues an error message with the reason and the alternative; empty for an unknown connector. */
    static String advice(String connector) {
        return switch (connector.toLowerCase(Locale.ROOT)) {
            case "smallrye-rabbitmq", "rabbitmq" ->
                ". SmallRye's RabbitMQ connector acks unroutable messages and, after a reconnection, lost ones,"
                        + " even with publish-confirms; use the connector and module outbox-rabbitmq";
            case "smallrye-jms", "jms" ->
                ". SmallRye's JMS connector never nacks, acks uncommitted sends of a transacted session, and"
                        + " cannot use a server's connection factory; use the connector and module outbox-jms";
            case "smallrye-mqtt", "mqtt" ->
                ". SmallRye's MQTT connector acks once a message is written to the socket, at any QoS;"
                        + " use smallrye-amqp with a broker that also serves MQTT";
            case "outbox-jms", "outbox-kafka", "outbox-rabbitmq" -> ". Add the dependency org.eeoutbox:" + connector;
            default -> "";
        };
    }
}
