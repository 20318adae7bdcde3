package org.eeoutbox.relay.delivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.relay.delivery.call.ChannelDeliveries;
import org.eeoutbox.relay.delivery.call.CopyDelivery;
import org.eeoutbox.relay.delivery.call.KeptCopies;
import org.eeoutbox.relay.delivery.call.Recipient;
import org.eeoutbox.relay.delivery.local.LocalDestination;
import org.eeoutbox.relay.delivery.park.ConsumerParking;
import org.eeoutbox.relay.delivery.park.FormerQueue;
import org.eeoutbox.relay.delivery.route.StoreHandle;
import org.eeoutbox.spi.OutboxStore.Claimed;

/**
 * The parking channels that a node's consumers had under their former names. Filled at startup, and thread-safe
 * afterwards.
 */
final class FormerChannels {

    private record Heir(Recipient consumer, FormerQueue queue) {}

    /**
     * The consumers that take over each former parking channel. There may be several, since the methods of one class
     * may now inherit different names.
     */
    private final Map<String, List<Heir>> heirs = new HashMap<>();

    /** Registers the former parking channels of one channel's consumers, and returns the consumers for each. */
    Map<String, LocalDestination.Consumers> add(ChannelDeliveries events, DeliveryEngine.Defaults defaults) {
        Map<String, List<Heir>> added = new HashMap<>();
        for (Recipient consumer : events.recipients()) {
            ConsumerParking parking = consumer.parking();
            for (FormerQueue queue : parking == null ? List.<FormerQueue>of() : parking.former()) {
                added.computeIfAbsent(queue.parking().channel(), channel -> new ArrayList<>())
                        .add(new Heir(consumer, queue));
            }
        }
        added.keySet().removeAll(defaults.relayed());
        heirs.putAll(added);
        Map<String, LocalDestination.Consumers> consumers = new HashMap<>();
        added.forEach((channel, all) -> consumers.put(channel, consumers(events, all, defaults.source())));
        return consumers;
    }

    private static LocalDestination.Consumers consumers(ChannelDeliveries events, List<Heir> all, String source) {
        return new LocalDestination.Consumers(
                row -> new CopyDelivery(events, taking(events, all, row.claimed()), row, source, recorded -> true),
                copy -> whyKept(events, taking(events, all, copy), copy),
                () -> all.stream()
                        .anyMatch(each ->
                                each.queue().isInUse() || each.consumer().isPaused()),
                /* ofCopies= */ true,
                (copy, store) -> CopyDelivery.isHeldBack(taking(events, all, copy), copy, store),
                () -> StoppedConsumers.describe(all.stream().map(Heir::consumer).toList()));
    }

    private static Recipient taking(ChannelDeliveries events, List<Heir> all, Claimed copy) {
        return all.stream()
                .map(Heir::consumer)
                .filter(each -> whyKept(events, each, copy).isEmpty())
                .findFirst()
                .orElse(all.get(0).consumer());
    }

    private static Optional<String> whyKept(ChannelDeliveries events, Recipient heir, Claimed copy) {
        return new KeptCopies(heir.consumer(), events.copiesForOthers()).whyKeptUnderFormerName(copy);
    }

    Set<String> names() {
        return Set.copyOf(heirs.keySet());
    }

    /** Checks which of the former consumer names other deployments still use. May block. */
    void refresh(StoreHandle defaultStore) {
        heirs.values().forEach(all -> all.forEach(each -> each.queue().refresh(defaultStore)));
    }
}
