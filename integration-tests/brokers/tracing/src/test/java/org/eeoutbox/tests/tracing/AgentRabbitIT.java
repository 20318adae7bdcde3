package org.eeoutbox.tests.tracing;

import java.io.IOException;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.RabbitMqBroker;

/** The agent alone, with RabbitMQ. */
class AgentRabbitIT extends AgentContract {
    @Override
    ShopWar startBroker() {
        RabbitMqBroker broker = closedAtEnd(RabbitMqBroker.startIn(directory.resolve("rabbitmq")));
        return ShopWar.of(
                        ShopWar.OWN_CONNECTOR + "|outbox-rabbitmq|amqp-client",
                        "connector=outbox-rabbitmq",
                        "uri=" + broker.uri(),
                        "exchange.name=orders")
                .withIncoming("queue.name=shop");
    }

    /** An exchange routes only to the queues that are bound already. */
    @Override
    void deployed(PayaraMicro running) throws IOException {
        running.awaitLog(0, "OUTBOX-513");
    }
}
