package org.eeoutbox.relay.delivery.local;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.relay.engine.Destination;
import org.eeoutbox.relay.engine.Publisher;
import org.eeoutbox.spi.OutboxStore.ServedConsumer;

/**
 * Adds the destinations of local and parked channels to the publisher of the brokers. Those destinations take each claim's events
 * themselves, so only the brokers' events are published here. Thread-safe.
 */
public record LocalPublisher(Publisher brokers, Map<String, LocalDestination> local, List<ServedConsumer> consumers)
        implements Publisher {

    @Override
    public CompletionStage<Void> publish(OutboxEvent event) {
        return brokers.publish(event);
    }

    @Override
    public CompletionStage<Void> replay(OutboxEvent event) {
        return brokers.replay(event);
    }

    @Override
    public boolean pipelines(String channel) {
        return !local.containsKey(channel) && brokers.pipelines(channel);
    }

    @Override
    public List<CompletionStage<Void>> publishAll(List<OutboxEvent> events) {
        return brokers.publishAll(events);
    }

    @Override
    public Destination destination(String channel) {
        Destination destination = local.get(channel);
        return destination == null ? brokers.destination(channel) : destination;
    }

    @Override
    public void heartbeat() {
        brokers.heartbeat();
    }
}
