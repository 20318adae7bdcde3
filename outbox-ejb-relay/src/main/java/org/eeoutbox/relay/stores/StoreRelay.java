package org.eeoutbox.relay.stores;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.eeoutbox.internal.relay.CapturedEvents;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.relay.engine.AdaptiveThrottle;
import org.eeoutbox.relay.engine.BacklogPacer;
import org.eeoutbox.relay.engine.Backpressure;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.engine.PoolProbe;
import org.eeoutbox.relay.engine.Relay;
import org.eeoutbox.relay.engine.RelayFamily;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.relay.engine.RelayRuntime;
import org.eeoutbox.relay.health.ChannelStates;
import org.eeoutbox.relay.metrics.BacklogFeedback;
import org.eeoutbox.relay.metrics.BacklogView;
import org.eeoutbox.spi.Backlog;
import org.eeoutbox.spi.Backlog.Standing;
import org.eeoutbox.spi.OutboxStore;
import org.jspecify.annotations.Nullable;

/** The relay of one store, with its own throttle, pool probe, backlog figures and channel states. Thread-safe. */
public final class StoreRelay {

    /** Where a relay reads and publishes, and the listeners that only this store has. */
    public record Endpoints(
            OutboxStore outbox, Destinations destinations, Figures figures, List<RelayListener> listeners) {}

    /** What health and metrics can read of a relay. */
    public record Figures(Backlog tables, BacklogView backlog, ChannelStates states) {

        /** The figures of a store that has not been read yet. */
        public static Figures of(Backlog tables, Set<String> channels, LongSupplier nanoClock) {
            return new Figures(
                    tables, new BacklogView(tables, channels, nanoClock), new ChannelStates(channels, nanoClock));
        }
    }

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

    private final OutboxStore outbox;
    private final Backlog tables;
    private final StoreRelays parts;
    private final Set<String> channels;
    private final AdaptiveThrottle throttle;
    private final ChannelStates states;
    private final BacklogView view;
    private final BacklogFeedback feedback;
    private final ClaimFailure claims = new ClaimFailure();
    private final Relay relay;

    private StoreRelay(Endpoints store, StoreRelays parts, Executor readings, Function<RelayRuntime, Relay> engine) {
        RelayRuntime shared = parts.runtime();
        LongSupplier clock = shared.nanoClock();
        this.outbox = store.outbox();
        this.tables = store.figures().tables();
        this.parts = parts;
        this.channels = parts.channels();
        this.throttle = new AdaptiveThrottle(clock);
        this.states = store.figures().states();
        this.view = store.figures().backlog();
        this.feedback = new BacklogFeedback(view, throttle, channels, states::isDead, readings);
        List<RelayListener> listeners = new ArrayList<>(List.of(states, claims));
        listeners.addAll(store.listeners());
        listeners.addAll(shared.listeners());
        PoolProbe probe = PoolProbe.of(store.outbox(), shared.threads(), clock);
        this.relay = engine.apply(new RelayRuntime(
                shared.threads(),
                clock,
                shared.random(),
                shared.classifier(),
                listeners,
                new Backpressure(throttle, new BacklogPacer(parts.share(), clock), probe::isExhausted)));
    }

    /** The default store's relay, which has threads only on demand. The executor reads its backlog, so that no poll is delayed. */
    static StoreRelay first(StoreRelays parts, Executor readings, Runnable demand) {
        Endpoints store = parts.first();
        RelayFamily family = new RelayFamily(parts.channels(), store.destinations(), parts.config());
        return new StoreRelay(
                store,
                parts,
                readings,
                runtime -> new Relay(store.outbox(), store.destinations(), family, runtime, demand));
    }

    /** A listed store's relay, which has threads only on demand. Does not reach the database. */
    StoreRelay sibling(Store listed, Runnable demand) {
        Endpoints store = parts.listed().apply(listed);
        return new StoreRelay(
                store,
                parts,
                Runnable::run,
                runtime -> relay.sibling(store.outbox(), store.destinations(), runtime, demand));
    }

    /** Stops the relay of a store that is no longer listed, and releases its destinations. */
    void remove(Store listed, Duration grace) {
        relay.stop(grace);
        parts.forget().accept(listed);
    }

    OutboxStore outbox() {
        return outbox;
    }

    Relay engine() {
        return relay;
    }

    /** Polls, and reads the backlog if that is due. Returns when there will be work, if that is known. */
    Optional<Duration> poll() {
        boolean hasWork = relay.poll();
        channels.forEach(view::of); // The view reads only while somebody asks.
        refreshBacklog();
        return hasWork ? Optional.of(Duration.ZERO) : tables.untilDue(channels);
    }

    void refreshBacklog() {
        feedback.refresh();
    }

    void committed(CapturedEvents captured) {
        parts.share().countOwnCommit();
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

    long failingEvents(String channel) {
        return view.failing(channel);
    }

    /** Reads the tables, and adds up all channels. */
    Standing unpublished() {
        return tables.read(channels).values().stream()
                .reduce(new Standing(0, Optional.empty(), 0, 0, 0, false), BacklogView::sum);
    }
}
