package org.eeoutbox.bench.brokers;

import java.io.Closeable;
import java.util.Map;

/** A broker process with one durable queue, and a connection to it through the plain client. */
interface Broker extends Closeable {

    String QUEUE = "orders";

    /** Configures an outgoing channel that publishes to the queue. */
    Map<String, String> channelAttributes();

    /** Sends a persistent message with these CloudEvents headers, without waiting for the broker. */
    void send(Map<String, String> cloudEvent, byte[] payload) throws Exception;

    /** Waits until the broker has stored every message sent. */
    void flush() throws Exception;

    /** Empties the queue and returns the number of messages it held. */
    long purge() throws Exception;

    /** Closes the plain client and kills the process. */
    void kill();
}
