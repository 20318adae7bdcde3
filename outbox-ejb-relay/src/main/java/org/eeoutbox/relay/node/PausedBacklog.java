package org.eeoutbox.relay.node;

import static java.util.stream.Collectors.toSet;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.relay.delivery.presence.Pauses;
import org.eeoutbox.spi.Backlog;

/** Shows a channel as paused while its consumer is, so that health, alerts and the throttle do not take its events for late. */
record PausedBacklog(Backlog tables, Pauses pauses) implements Backlog {

    @Override
    public Map<String, Standing> read(Set<String> channels) {
        Map<String, Standing> all = new HashMap<>(tables.read(channels));
        all.replaceAll((channel, own) -> new Standing(
                own.pending(),
                own.oldestAge(),
                own.waiting(),
                own.blocked(),
                own.quarantined(),
                own.paused() || pauses.stops(channel),
                own.retryAfterAge()));
        return all;
    }

    @Override
    public Optional<Duration> untilDue(Set<String> channels) {
        return tables.untilDue(
                channels.stream().filter(each -> !pauses.stops(each)).collect(toSet()));
    }

    @Override
    public Map<String, Long> failing(Set<String> channels) {
        return tables.failing(channels);
    }

    @Override
    public Set<String> channels() {
        return tables.channels();
    }
}
