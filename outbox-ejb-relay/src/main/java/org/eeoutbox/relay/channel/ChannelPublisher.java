package org.eeoutbox.relay.channel;

import jakarta.enterprise.inject.Instance;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.relay.engine.Publisher;

/** Routes events to the senders of their channels. Thread-safe. */
record ChannelPublisher(Map<String, ChannelSender> senders) implements Publisher {

    static ChannelPublisher of(
            List<ChannelSettings> channels, RelaySettings settings, Instance<Object> beans, DirectChannels direct) {
        Map<String, ChannelSender> senders = new HashMap<>();
        for (ChannelSettings channel : channels) {
            ConnectorBuffer buffer = new ConnectorBuffer(settings.relay().sendTimeout(), System::nanoTime);
            ChannelConnector connector = new ChannelConnector(
                    channel, beans, direct.sink(channel.name()).orElse(null));
            senders.put(channel.name(), new ChannelSender(channel, settings.source(), connector, buffer));
        }
        return new ChannelPublisher(senders);
    }

    @Override
    public CompletionStage<Void> publish(OutboxEvent event) {
        return senders.get(event.channel()).send(event);
    }

    @Override
    public boolean pipelines(String channel) {
        return senders.containsKey(channel) && senders.get(channel).pipelines();
    }

    @Override
    public List<CompletionStage<Void>> publishAll(List<OutboxEvent> events) {
        return senders.get(events.get(0).channel()).sendAll(events);
    }

    @Override
    public CompletionStage<Void> replay(OutboxEvent event) {
        return senders.get(event.channel()).replay(event);
    }

    @Override
    public void heartbeat() {
        senders.values().forEach(ChannelSender::heartbeat);
    }
}
