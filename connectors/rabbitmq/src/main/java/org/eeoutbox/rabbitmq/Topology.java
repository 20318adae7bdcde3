package org.eeoutbox.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.internal.trace.ParentSpan;

/** Something to declare on each new connection. What exists already keeps its type and arguments. */
@FunctionalInterface
interface Topology {

    void declare(BrokerConnection connection) throws IOException;

    /** A request on a channel of its own, since an error closes the channel. */
    @FunctionalInterface
    interface Request {
        void send(Channel channel) throws IOException;
    }

    static void run(BrokerConnection connection, Request request) throws IOException {
        Channel channel = connection.openChannel();
        ParentSpan.unsampled().run(() -> request.send(channel));
        channel.abort();
    }

    private static void createIfMissing(BrokerConnection connection, Request find, Request create) throws IOException {
        try {
            run(connection, find);
        } catch (IOException e) {
            // Some versions deny even the look-up to a user who may only publish or consume.
            switch (Replies.channelError(e)) {
                case AMQP.NOT_FOUND -> run(connection, create);
                case AMQP.ACCESS_REFUSED -> {}
                default -> throw e;
            }
        }
    }

    /** An empty name is the default exchange, which routes by queue name. */
    record Exchange(String name, String type, boolean create) implements Topology {

        static Exchange of(RabbitAttributes attributes) {
            String name = attributes.name("exchange.name", attributes.channel());
            return new Exchange(
                    Set.of("amq.default", "\"\"").contains(name) ? "" : name,
                    attributes.name("exchange.type", "topic").toLowerCase(Locale.ROOT),
                    attributes.flag("exchange.declare", true));
        }

        @Override
        public void declare(BrokerConnection connection) throws IOException {
            if (create && !name.isEmpty()) {
                createIfMissing(
                        connection,
                        channel -> channel.exchangeDeclarePassive(name),
                        channel -> channel.exchangeDeclare(name, type, true));
            }
        }
    }

    /** A queue and its bindings. */
    record BoundQueue(String name, Exchange exchange, List<String> routingKeys, boolean create, boolean rejects)
            implements Topology {

        /** One active consumer keeps the order across nodes. By default a message is dropped after 20 redeliveries. */
        private static final Map<String, Object> ARGUMENTS = Map.of(
                "x-queue-type", "quorum", "x-single-active-consumer", true, "x-delivery-limit", Integer.MAX_VALUE);

        private static final String DEAD = ".dlq";

        static BoundQueue of(RabbitAttributes attributes, boolean rejects) {
            Exchange exchange = Exchange.of(attributes);
            boolean create = attributes.flag("queue.declare", true);
            Optional<String> given = attributes.text("routing-keys");
            attributes.check(
                    "routing-keys",
                    given.isPresent() || !create || !exchange.type().equals("direct"),
                    "set, because a direct exchange has no wildcards");
            List<String> keys = Stream.of(given.orElse("#").split(",", -1))
                    .map(String::strip)
                    .toList();
            attributes.check(
                    "routing-keys",
                    keys.stream().allMatch(RabbitAttributes::isShort),
                    "a list of keys of at most " + RabbitAttributes.MAX_NAME_BYTES + " bytes each");
            String name = attributes.name("queue.name", attributes.channel());
            attributes.check(
                    "queue.name",
                    !rejects || RabbitAttributes.isShort(name + DEAD),
                    "short enough for the suffix " + DEAD);
            return new BoundQueue(name, exchange, keys, create, rejects);
        }

        @Override
        public void declare(BrokerConnection connection) throws IOException {
            if (!create) {
                return;
            }
            createIfMissing(
                    connection,
                    channel -> channel.queueDeclarePassive(name),
                    channel -> channel.queueDeclare(
                            name, true, false, false, rejects ? withDeadLetters(connection) : ARGUMENTS));
            exchange.declare(connection);
            bind(connection);
        }

        void bind(BrokerConnection connection) throws IOException {
            if (create && !exchange.name().isEmpty()) {
                for (String key : routingKeys) {
                    run(connection, channel -> channel.queueBind(name, exchange.name(), key));
                }
            }
        }

        /** Creates the queue that keeps rejected messages. At-least-once dead-lettering requires reject-publish. */
        private Map<String, Object> withDeadLetters(BrokerConnection connection) throws IOException {
            createIfMissing(
                    connection,
                    channel -> channel.queueDeclarePassive(name + DEAD),
                    channel -> channel.queueDeclare(
                            name + DEAD,
                            true,
                            false,
                            false,
                            Map.of("x-queue-type", "quorum", "x-delivery-limit", Integer.MAX_VALUE)));
            Map<String, Object> arguments = new HashMap<>(ARGUMENTS);
            arguments.put("x-dead-letter-exchange", "");
            arguments.put("x-dead-letter-routing-key", name + DEAD);
            arguments.put("x-dead-letter-strategy", "at-least-once");
            arguments.put("x-overflow", "reject-publish");
            return arguments;
        }
    }
}
