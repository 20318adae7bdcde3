package org.eeoutbox.relay.engine;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.Parking;
import org.jspecify.annotations.NullMarked;

/** What a {@link Relay} has in common with its siblings. Thread-safe. */
@NullMarked
public final class RelayFamily {

    final RelayConfig config;

    /** The channels that the relays serve. */
    final Set<String> opened;

    /** The opened channels, and the parking channels that only get operators' requests. */
    final Map<String, SharedChannel> channels = new LinkedHashMap<>();

    final ClaimMemory memory;

    /** For relays whose claims fit this JVM's heap. The destinations are those of the first store. */
    public RelayFamily(Set<String> opened, Destinations destinations, RelayConfig config) {
        this(opened, destinations, config, Runtime.getRuntime().maxMemory());
    }

    RelayFamily(Set<String> opened, Destinations destinations, RelayConfig config, long heapBytes) {
        this.config = config;
        this.opened = Set.copyOf(opened);
        this.memory = new ClaimMemory(heapBytes, config.batchBytes());
        Stream<String> parking =
                destinations.consumers().stream().map(each -> Parking.channel(each.channel(), each.name()));
        Stream.concat(opened.stream(), parking)
                .forEach(name ->
                        channels.put(name, new SharedChannel(config.policy(name).maxRate())));
    }
}
