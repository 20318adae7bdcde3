package org.eeoutbox.kafka;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import org.eeoutbox.internal.connector.ReceiverStatus;

/** The states of the connector's incoming channels. Loads without kafka-clients, which an application may exclude. */
final class Receivers implements ReceiverStatus {

    private record Key(String channel, String topic, int partition) {}

    private final List<Supplier<State>> channels = new CopyOnWriteArrayList<>();
    private final Map<Key, DoubleSupplier> lags = new HashMap<>();
    private LagListener listener = (channel, topic, partition, lag) -> {};

    void add(Supplier<State> channel) {
        channels.add(channel);
    }

    @Override
    public List<State> states() {
        return channels.stream().map(Supplier::get).toList();
    }

    synchronized void found(String channel, String topic, int partition, DoubleSupplier lag) {
        if (lags.putIfAbsent(new Key(channel, topic, partition), lag) == null) {
            listener.found(channel, topic, partition, lag);
        }
    }

    @Override
    public synchronized void watchLag(LagListener next) {
        listener = next;
        lags.forEach((key, lag) -> next.found(key.channel(), key.topic(), key.partition(), lag));
    }
}
