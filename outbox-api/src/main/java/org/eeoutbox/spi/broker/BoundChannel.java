package org.eeoutbox.spi.broker;

import java.time.Duration;
import java.util.Optional;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.connector.SendBatch;
import org.eeoutbox.internal.connector.TcpProbe;
import org.eeoutbox.spi.FailureClassifier.Trouble;

/** The broker-specific behaviour of one validated channel. Must be thread-safe; only {@link #probe} may block. */
public interface BoundChannel {

    /**
     * Converts an event, once per attempt. CloudEvents attributes must win over headers of the same name.
     *
     * @param event the event to publish
     * @param cloudEvent lists the event's CloudEvents attributes
     * @return the payload for the connector; or, to carry metadata, a Reactive Messaging {@code Message}, whose ack and
     *     nack the relay replaces
     */
    Object message(OutboxEvent event, CloudEventAttributes cloudEvent);

    /**
     * Lets the relay send an aggregate's events without waiting for each ack. The connector then receives a
     * {@link SendBatch} as well as single messages. Ignored if the {@link #template} has placeholders.
     *
     * @return {@code false} by default; the same at every call
     */
    default boolean pipelines() {
        return false;
    }

    /**
     * Bounds the connector's own retries. The relay waits longer than this before it sends an event again.
     *
     * @return the longest time from a send to its ack or nack
     */
    Duration deliveryTimeout();

    /**
     * Classifies one exception. The relay walks a nack's causes from the outside, and reports the first that is
     * recognised. An error of a batch, a destination or the node must never be blamed on the event.
     *
     * @param failure one link of the chain of causes
     * @return empty if the exception is not this broker's
     */
    default Optional<Trouble> classify(Throwable failure) {
        return Optional.empty();
    }

    /**
     * Observes a nack, on the connector's thread.
     *
     * @param failure the exception that the relay reports
     * @return {@code true} to replace the connection if it has never acked a message. Cancelled and silent connections
     *     are replaced anyway. Only SmallRye's {@code OutboundConnector}s can be reconnected.
     */
    default boolean onNack(Throwable failure) {
        return false;
    }

    /**
     * Checks an idle channel's broker for the health check. May block for a few seconds.
     *
     * @return {@code false} if the broker is known to be unavailable, or throws to the same effect
     * @see TcpProbe
     */
    default boolean probe() {
        return true;
    }

    /**
     * Lets the relay manage the clients of a connector that does not recover by itself.
     *
     * @return empty by default
     */
    default Optional<ConnectorControl> control() {
        return Optional.empty();
    }

    /**
     * Declares a destination per event. The relay then sends one event at a time to a destination until one is acked,
     * and omits {@code previoussequence} if the template {@linkplain DestinationTemplate#splitsAggregates splits
     * aggregates}. {@link #classify} should report a missing destination as {@link Trouble#DESTINATION}.
     *
     * @return empty by default; a constant template has the same effect
     */
    default Optional<DestinationTemplate> template() {
        return Optional.empty();
    }

    /**
     * Names the broker in traces.
     *
     * @return OpenTelemetry's {@code messaging.system}
     */
    default String system() {
        return "other";
    }

    /**
     * Names the topic or queue in traces.
     *
     * @param event the event being published
     * @return the channel's name by default
     */
    default String destination(OutboxEvent event) {
        return event.channel();
    }

    /**
     * Names where the channel publishes, for the status. Nodes that return different texts for one channel are reported as
     * misconfigured, so leave out addresses and credentials.
     *
     * @return by default the {@link #system} and the {@link #template}, such as {@code kafka:orders}
     */
    default String describeDestination() {
        return system() + template().map(name -> ":" + name).orElse("");
    }
}
