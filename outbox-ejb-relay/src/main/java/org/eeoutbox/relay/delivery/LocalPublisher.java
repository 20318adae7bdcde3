package org.eeoutbox.relay.delivery;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.relay.engine.Destination;
import org.eeoutbox.relay.engine.Publisher;

/** Routes the relay's events to the application's own consumers, and the other channels to their brokers. Thread-safe. */
record LocalPublisher(Publisher brokers, Map<String, LocalDestination> local) implements Publisher {

    @Override
    public CompletionStage<Void> publish(OutboxEvent event) {
        LocalDestination destination = local.get(event.channel());
        return destination == null ? brokers.publish(event) : destination.send(event);
    }

    @Override
    public CompletionStage<Void> replay(OutboxEvent event) {
        return local.containsKey(event.channel()) ? publish(event) : brokers.replay(event);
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
