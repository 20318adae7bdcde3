package org.eeoutbox.relay.kafka;

import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.NullMarked;

/**
 * The properties of the application's Kafka client, for checks during the deployment. At their first use, Kafka loads
 * the classes among their defaults through the context class loader. In an EAR that loader may not see the WAR's
 * Kafka, and the failed initialization would leave the client unusable.
 */
@NullMarked
final class ClientDefinitions {

    private ClientDefinitions() {}

    static ConfigDef producer() {
        return withKafkasLoader(ProducerConfig::configDef);
    }

    static ConfigDef consumer() {
        return withKafkasLoader(ConsumerConfig::configDef);
    }

    private static ConfigDef withKafkasLoader(Supplier<ConfigDef> definition) {
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(ConfigDef.class.getClassLoader());
        try {
            return definition.get();
        } finally {
            thread.setContextClassLoader(previous);
        }
    }
}
