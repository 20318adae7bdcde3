package org.eeoutbox.rabbitmq;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.GetResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.eeoutbox.lab.RabbitMqBroker;

/** Looks at a broker through the plain client. Each call has its own connection, since tests restart the broker. */
record Admin(RabbitMqBroker broker) {

    void run(Topology.Request request) throws Exception {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setUri(broker.uri());
        factory.setAutomaticRecoveryEnabled(false);
        try (Connection connection = factory.newConnection()) {
            request.send(connection.createChannel());
        }
    }

    void createQueue(String name, Map<String, Object> arguments) throws Exception {
        run(channel -> channel.queueDeclare(name, true, false, false, arguments));
    }

    List<GetResponse> drain(String queue) throws Exception {
        List<GetResponse> messages = new ArrayList<>();
        run(channel -> {
            for (GetResponse each = channel.basicGet(queue, true); each != null; each = channel.basicGet(queue, true)) {
                messages.add(each);
            }
        });
        return messages;
    }
}
