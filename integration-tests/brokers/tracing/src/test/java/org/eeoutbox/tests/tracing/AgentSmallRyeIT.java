package org.eeoutbox.tests.tracing;

import org.eeoutbox.lab.KafkaBroker;

/** The agent alone, with SmallRye's Kafka connector. */
class AgentSmallRyeIT extends AgentContract {
    @Override
    ShopWar startBroker() {
        KafkaBroker broker = closedAtEnd(KafkaBroker.builder().fast().start());
        broker.createTopic("orders", 3);
        return ShopWar.of(
                        "outbox-smallrye|smallrye-.*|mutiny.*|jctools-core|jboss-logging|vertx-.*|netty-.*"
                                + "|kafka-clients|lz4-java|zstd-jni",
                        "connector=smallrye-kafka",
                        "bootstrap.servers=" + broker.bootstrapServers(),
                        "topic=orders")
                .withIncoming("group.id=shop");
    }
}
