package org.eeoutbox.console;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.eeoutbox.lab.BrokerProcess;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.RabbitMqBroker;

class RabbitMqReceivingIT extends ReceivingContract {

    private RabbitMqBroker rabbit;

    @Override
    BrokerProcess startBroker() throws Exception {
        rabbit = RabbitMqBroker.startIn(null);
        for (String name : DESTINATIONS) {
            createDestination(name);
        }
        return rabbit;
    }

    @Override
    Path war(Path directory) throws IOException {
        List<Path> jars = List.of(
                Classpath.jar("org.eeoutbox.rabbitmq.RabbitLog"),
                Classpath.connectorSupport(),
                Classpath.jar(Connection.class.getName()));
        return ShopWar.receiving(
                directory, ".*", jars, channels("outbox-rabbitmq") + """
                outbox.health.channels=readiness
                mp.messaging.connector.outbox-rabbitmq.uri=%s
                mp.messaging.connector.outbox-rabbitmq.queue.declare=false
                mp.messaging.incoming.healthy.queue.name=healthy
                mp.messaging.incoming.missing.queue.name=missing
                mp.messaging.incoming.locked.queue.name=locked
                mp.messaging.incoming.locked.username=%s
                """.formatted(rabbit.uri(), NEW_USER));
    }

    @Override
    boolean affectsReadiness() {
        return true;
    }

    @Override
    void createDestination(String name) throws Exception {
        try (Connection connection = connect()) {
            connection.createChannel().queueDeclare(name, true, false, false, Map.of());
        }
    }

    @Override
    void createUser() {
        rabbit.control("add_user", NEW_USER, RabbitMqBroker.PASSWORD);
        rabbit.control("set_permissions", NEW_USER, ".*", ".*", ".*");
    }

    @Override
    void send(String destination, byte[] body) throws Exception {
        try (Connection connection = connect()) {
            connection.createChannel().basicPublish("", destination, null, body);
        }
    }

    private Connection connect() throws Exception {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setUri(rabbit.uri());
        return factory.newConnection();
    }

    @Override
    Causes causes() {
        return new Causes("Connection refused", "ACCESS_REFUSED", "no queue 'missing'");
    }
}
