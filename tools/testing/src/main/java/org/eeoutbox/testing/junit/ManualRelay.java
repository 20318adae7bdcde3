package org.eeoutbox.testing.junit;

import jakarta.enterprise.inject.Instance;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.config.RelayMode;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.channel.RelaySettings;
import org.eeoutbox.relay.delivery.manual.ManualDelivery;
import org.eeoutbox.relay.engine.SendResult;
import org.eeoutbox.spi.FailureClassifier;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.ShardId;

/** Publishes on demand, one channel after the other, to local consumers or to a list that stands for the broker. */
final class ManualRelay {
    private static final int MAX_FOLLOW_UPS = 1_000;

    private final ChannelExtension channels;
    private final OutboxStore store;
    private final FailureClassifier classifier;
    private final Consumers consumers;
    private final Set<String> failed = new HashSet<>();
    private final List<OutboxMessage> published = new ArrayList<>();

    ManualRelay(Instance<Object> beans, Consumers consumers) {
        this.channels = beans.select(ChannelExtension.class).get();
        this.store = beans.select(OutboxStore.class).get();
        this.consumers = consumers;
        FailureClassifier real = channels.classifier(beans);
        this.classifier =
                (event, cause) -> failed.contains(event.channel()) ? Trouble.CHANNEL : real.classify(event, cause);
    }

    void fail(String channel) {
        failed.add(channel);
    }

    void restore(String channel) {
        failed.remove(channel);
    }

    Set<String> channels() {
        return channels.channels();
    }

    List<OutboxMessage> published() {
        return List.copyOf(published);
    }

    /** Goes on with the events that consumers fire meanwhile. */
    void run(int backlog) {
        RelaySettings settings = channels.settings()
                .orElseThrow(() -> new IllegalStateException(
                        "This test has turned the relay off. Remove '" + RelayMode.KEY + "' from @OutboxTest."));
        int limit = published.size() + backlog + MAX_FOLLOW_UPS;
        Set<String> available = new HashSet<>(channels());
        store.open(available);
        // First, so that what is parked in this run stays for the next.
        Set<String> parked = new HashSet<>(consumers.parkedChannels());
        available.removeAll(parked);
        drain(parked, settings, limit);
        drain(available, settings, limit);
    }

    /**
     * Quarantines the copies that were just parked after a permanent failure, as a server's relay does a moment later. It calls no
     * consumer, and does nothing if the test has turned the relay off.
     */
    void quarantinePermanentFailures() {
        ManualDelivery delivery = consumers.delivery();
        for (String channel : consumers.takeChannelsAwaitingQuarantine()) {
            channels.settings().ifPresent(settings -> {
                store.open(channels());
                OutboxStore copies = new FilteredStore(store, delivery::awaitsQuarantine);
                new RelayRun(copies, channel, classifier, row -> delivery.claimed(row, settings.source()))
                        .drain(settings.relay());
            });
        }
    }

    private void drain(Set<String> available, RelaySettings settings, int limit) {
        for (Optional<String> next = next(available); next.isPresent(); next = next(available)) {
            if (!new RelayRun(store, next.get(), classifier, row -> send(row, settings.source(), limit))
                    .drain(settings.relay())) {
                available.remove(next.get());
            }
        }
    }

    private Optional<String> next(Set<String> available) {
        return available.isEmpty()
                ? Optional.empty()
                : store.pending(available).stream().map(ShardId::channel).min(Comparator.naturalOrder());
    }

    private SendResult send(Claimed row, String source, int limit) {
        OutboxEvent event = row.event();
        if (published.size() >= limit) {
            throw new IllegalStateException("Consumers have fired more than " + MAX_FOLLOW_UPS
                    + " events in one relay() call, the last of type '"
                    + event.message().type() + "'. Check them for a cycle.");
        }
        String channel = event.channel();
        boolean copy = consumers.parkedChannels().contains(channel);
        SendResult result = SendResult.ACKED;
        if (failed.contains(channel)) {
            result = new SendResult.Refused(new IOException("The test has called failChannel for '" + channel + "'."));
        } else if (copy || channels.isLocal(channel)) {
            result = consumers.fromRelay(row, source);
        } else if (consumers.channels().contains(channel)) {
            consumers.fromBroker(channel, Envelope.of(event, source));
        }
        if (result instanceof SendResult.Acked && !copy) {
            published.add(event.message());
        }
        return result;
    }
}
