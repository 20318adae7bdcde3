package org.eeoutbox.console;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.internal.relay.RelayStatus;
import org.eeoutbox.internal.relay.StoreStatus;
import org.eeoutbox.spi.Backlog.Standing;

/**
 * A listed store as this node's relay last saw it, summed over its channels.
 *
 * @param paused the number of paused channels
 * @param lag the age of the oldest event that is ready, or waits at its consumer's request
 */
record StoreSummary(
        String name,
        StoreStatus.State state,
        Optional<String> problem,
        boolean needsAttention,
        long pending,
        long quarantined,
        long blocked,
        long paused,
        Duration lag) {

    /** As for a channel's state. */
    private static final Duration LAGGING = Duration.ofMinutes(1);

    /** Reaches no database. Failing stores come first. Empty if no store is listed. */
    static Optional<List<StoreSummary>> all(RelayStatus relay) {
        return Optional.of(relay.stores().stream()
                        .map(StoreSummary::of)
                        .sorted(Comparator.comparing((StoreSummary store) -> !store.state.isFailing())
                                .thenComparing(StoreSummary::name))
                        .toList())
                .filter(stores -> !stores.isEmpty());
    }

    private static StoreSummary of(StoreStatus store) {
        Collection<Standing> channels = store.backlog().values();
        long quarantined = channels.stream().mapToLong(Standing::quarantined).sum();
        long blocked = channels.stream().mapToLong(Standing::blocked).sum();
        long paused = channels.stream().filter(Standing::paused).count();
        Duration lag = channels.stream()
                .flatMap(channel -> Stream.concat(channel.oldestAge().stream(), channel.retryAfterAge().stream()))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        return new StoreSummary(
                store.name(),
                store.state(),
                store.problem(),
                store.state().isFailing() || quarantined + blocked + paused > 0 || lag.compareTo(LAGGING) > 0,
                channels.stream().mapToLong(Standing::pending).sum(),
                quarantined,
                blocked,
                paused,
                lag);
    }
}
