package org.eeoutbox.tests.backlog;

import org.eeoutbox.lab.KafkaBroker;

/** Kafka through outbox-kafka, with one partition. */
class KafkaBacklogIT extends BacklogContract {
    @Override
    Setup start() {
        KafkaBroker broker = closedAtEnd(KafkaBroker.builder().start());
        broker.createTopic("backlog", 1);
        logs.add(broker.log());
        return new Setup(
                payaraMicro(),
                BacklogWar.of(
                                BacklogWar.OWN_CONNECTOR
                                        + "|outbox-kafka|kafka-clients|lz4-java|zstd-jni|slf4j-(api|jdk14)",
                                "connector=outbox-kafka",
                                "bootstrap.servers=" + broker.bootstrapServers(),
                                "topic=backlog")
                        .withIncoming("group.id=backlog"));
    }
}
