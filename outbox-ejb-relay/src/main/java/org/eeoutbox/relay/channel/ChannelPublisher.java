package org.eeoutbox.relay.channel;

import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.relay.engine.Publisher;

/** Routes events to the senders of their channels. Thread-safe. */
record ChannelPublisher(Map<String, ChannelSender> senders) implements Publisher {

    @Override
    public CompletionStage<Void> publish(OutboxEvent event) {
        return senders.get(event.channel()).send(event);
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
