package org.eeoutbox.tests.backlog;

import java.io.IOException;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.RabbitMqBroker;

/** RabbitMQ, with the quorum queue that the connector creates. */
class RabbitBacklogIT extends BacklogContract {
    @Override
    Setup start() {
        RabbitMqBroker broker = closedAtEnd(RabbitMqBroker.startIn(directory.resolve("rabbitmq")));
        logs.add(broker.log());
        return new Setup(
                payaraMicro(),
                BacklogWar.of(
                                BacklogWar.OWN_CONNECTOR + "|outbox-rabbitmq|amqp-client|slf4j-(api|jdk14)",
                                "connector=outbox-rabbitmq",
                                "uri=" + broker.uri(),
                                "exchange.name=backlog")
                        .withIncoming("queue.name=backlog"));
    }

    /** An exchange routes only to the queues that are bound already. */
    @Override
    void deployed(AppServer server) throws IOException {
        server.awaitLog(0, "OUTBOX-513");
    }
}
