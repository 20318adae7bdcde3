package org.eeoutbox.spi.broker;

import java.util.Map;

/**
 * Manages the clients of a SmallRye {@code OutboundConnector} for one channel. With a control, every connection that the
 * relay opens has a private instance of the connector bean, which is discarded with it. Calls are never concurrent. An
 * exception is logged as OUTBOX-219 and does not stop publishing.
 */
public interface ConnectorControl {

    /**
     * Keeps the channel's failures away from the application's other channels.
     *
     * @return {@code true} to use private instances from the first event on, and never the application's shared one
     */
    default boolean isolated() {
        return false;
    }

    /**
     * Checks the current client, at each heartbeat of the relay.
     *
     * @param connector the instance that serves the channel
     * @return empty to keep the client; otherwise attributes to override from now on. The client is then closed, and
     *     its unacked events are sent again through a new one.
     * @throws Exception if the client cannot be inspected
     */
    default Map<String, String> inspect(Object connector) throws Exception {
        return Map.of();
    }

    /**
     * Closes the channel's client without waiting for pending sends.
     *
     * @param connector the instance that served the channel; may be the shared one unless {@link #isolated}
     * @throws Exception if the client cannot be closed
     */
    void close(Object connector) throws Exception;
}
