package org.eeoutbox.internal.connector;

/** A bound channel of the outbox's own connectors that checks something in the background. */
public interface HeartbeatListener {

    /**
     * Called at each heartbeat of a relay that publishes the channel. Unlike a health check's thread, the caller has the naming
     * context in which the channel sends. Must not block.
     */
    void heartbeat();
}
