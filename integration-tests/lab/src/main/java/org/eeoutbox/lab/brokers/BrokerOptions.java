package org.eeoutbox.lab.brokers;

import java.nio.file.Path;
import java.util.List;

/**
 * How to start a broker.
 *
 * @param directory for data and logs; Artemis uses a temporary one instead
 * @param partitions per Kafka topic
 * @param limitSize whether messages above 200 kB are rejected
 * @param proxies each is called once
 */
public record BrokerOptions(Path directory, int partitions, boolean limitSize, List<ProxyStarter> proxies) {

    static final int MAX_MESSAGE_BYTES = 200_000;

    /** Puts a proxy between one client and the broker. */
    @FunctionalInterface
    public interface ProxyStarter {
        /** Returns the proxy's port, which Kafka has to advertise. */
        int start(int brokerPort);
    }
}
