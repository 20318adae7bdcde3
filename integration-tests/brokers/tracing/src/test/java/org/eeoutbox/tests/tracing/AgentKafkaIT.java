package org.eeoutbox.tests.tracing;

import org.eeoutbox.lab.KafkaBroker;
import org.junit.jupiter.api.Tag;

/** The agent alone, with outbox-kafka. */
@Tag("smoke")
class AgentKafkaIT extends AgentContract {
    @Override
    ShopWar startBroker() {
        KafkaBroker broker = closedAtEnd(KafkaBroker.builder().fast().start());
        broker.createTopic("orders", 3);
        return ShopWar.forKafka(broker.bootstrapServers());
    }
}
