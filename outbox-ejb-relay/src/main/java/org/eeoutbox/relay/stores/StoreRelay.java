package org.eeoutbox.relay.stores;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.relay.engine.AdaptiveThrottle;
import org.eeoutbox.relay.engine.Backpressure;
import org.eeoutbox.relay.engine.PoolProbe;
import org.eeoutbox.relay.engine.Relay;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.relay.health.ChannelStates;
import org.eeoutbox.relay.metrics.BacklogFeedback;
import org.eeoutbox.relay.metrics.BacklogView;
import org.eeoutbox.spi.Backlog.Standing;
import org.eeoutbox.spi.CapturedEvents;
import org.jspecify.annotations.Nullable;

/** The relay of one listed store, with its own throttle, pool probe, backlog figures and channel states. Thread-safe. */
final class StoreRelay {

    /** Keeps the failure of a claim or settlement until the store works again. A read-only database fails no poll. */
    private static final class ClaimFailure implements RelayListener {
        private volatile @Nullable Throwable cause;

        @Override
        public void storeFailed(Throwable failure) {
            cause = failure;
        }

        @Override
        public void storeRecovered() {
            cause = null;
        }
    }

    private final Store store;
    private final StoreRelays parts;
    private final Set<String> channels;
    private final AdaptiveThrottle throttle;
    private final ChannelStates states;
    private final BacklogView view;
    private final BacklogFeedback feedback;
    private final ClaimFailure claims = new ClaimFailure();
    private final Relay relay;

    /** Does not reach the database. */
    StoreRelay(Store store, StoreRelays parts, StoreRuntime runtime, Runnable demand) {
        this.store = store;
        this.parts = parts;
        this.channels = parts.first().channels();
        this.throttle = new AdaptiveThrottle(runtime.nanoClock());
        this.states = new ChannelStates(channels, runtime.nanoClock());
        this.view = new BacklogView(store.backlog(), channels, runtime.nanoClock());
        this.feedback = new BacklogFeedback(view, throttle, channels, states::isDead, Runnable::run);
        List<RelayListener> listeners = new ArrayList<>(parts.listeners().apply(store.name()));
        listeners.add(states);
        listeners.add(claims);
        PoolProbe pool = PoolProbe.of(store.outbox(), runtime.threads(), runtime.nanoClock());
        this.relay = parts.first()
                .sibling(
                        store.outbox(),
                        parts.publishers().apply(store),
                        listeners,
                        new Backpressure(throttle, pool::isExhausted),
                        demand);
    }

    Relay engine() {
        return relay;
    }

    /** Polls, and reads the backlog if that is due. Returns when there will be work, if that is known. */
    Optional<Duration> poll() {
        boolean hasWork = relay.poll();
        channels.forEach(view::of); // The view reads only while somebody asks.
        feedback.refresh();
        return hasWork ? Optional.of(Duration.ZERO) : store.backlog().untilDue(channels);
    }

    void committed(CapturedEvents captured) {
        if (parts.throttles()) {
            captured.commitTime().ifPresent(time -> throttle.committed(time.toNanos(), captured.count()));
        }
        relay.wake(captured.shards());
    }

    Optional<Throwable> claimFailure() {
        return Optional.ofNullable(claims.cause);
    }

    Optional<String> trouble(String channel) {
        return states.trouble(channel);
    }

    double throttleLimit() {
        return throttle.limit();
    }

    /** As last read. */
    Optional<Standing> backlog(String channel) {
        return view.of(channel);
    }

    Map<String, Standing> backlog() {
        Map<String, Standing> known = new TreeMap<>();
        channels.forEach(channel -> view.of(channel).ifPresent(standing -> known.put(channel, standing)));
        return known;
    }

    void stop(Duration grace) {
        relay.stop(grace);
        parts.forget().accept(store);
    }

    /** Reads the tables, and adds up all channels. */
    Standing unpublished() {
        return store.backlog().read(channels).values().stream()
                .reduce(new Standing(0, Optional.empty(), 0, 0, 0, false), BacklogView::sum);
    }
}
