package org.eeoutbox.relay.health;

import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.internal.relay.StoreStatus;
import org.eeoutbox.relay.messaging.IgnoredKey;

/** The health of this application's relay, whether it runs or not. Safe for use by several threads. */
public final class RelayHealth {

    /** Keeps the response small when a database server with many stores fails. */
    private static final int MOST_NAMED_STORES = 20;

    private volatile Supplier<List<StoreStatus>> stores = List::of;
    private volatile BooleanSupplier storesAreKnown = () -> true;
    private volatile Vitals vitals;
    private volatile boolean off;
    private volatile String log;
    private volatile Supplier<List<SlowCall>> slowCalls = List::of;
    private volatile Supplier<List<IncomingStatus>> receivers = List::of;
    private volatile boolean receiversAffectReadiness;
    private volatile List<IgnoredKey> ignoredSecurityKeys = List.of();

    RelayHealth() {}

    /**
     * The relay starts.
     *
     * @param running what is known of it; {@code null} if it is off
     */
    public void started(Vitals running) {
        vitals = running;
        off = running == null;
    }

    /**
     * How the database's log is followed. That never makes a check DOWN: without it the relay looks at the tables.
     *
     * @param text for a person
     */
    public void log(String text) {
        log = text;
    }

    /**
     * Lists slow consumers in the details. They never make a check DOWN: another node would be slow too.
     *
     * @param calls the longest first
     */
    public void report(Supplier<List<SlowCall>> calls) {
        slowCalls = calls;
    }

    /**
     * Lists incoming channels in the details. One that only a restart can repair makes the liveness check DOWN.
     *
     * @param states whether each receives
     * @param affectReadiness whether one that receives nothing makes the check of the channels DOWN
     */
    public void receivers(Supplier<List<IncomingStatus>> states, boolean affectReadiness) {
        receiversAffectReadiness = affectReadiness;
        receivers = states;
    }

    /**
     * Names failing stores in the details. They never make a check DOWN: the other tenants need this node.
     *
     * @param statuses the listed stores
     */
    public void stores(Supplier<List<StoreStatus>> statuses) {
        stores = statuses;
    }

    /**
     * Makes the node unready until the application has listed its stores, since no tenant can fire before.
     *
     * @param known whether it has
     */
    public void storeList(BooleanSupplier known) {
        storesAreKnown = known;
    }

    /**
     * Names the security settings that have no effect in the details. They never make a check DOWN: every node has them.
     *
     * @param keys all keys that have no effect
     */
    public void ignored(List<IgnoredKey> keys) {
        ignoredSecurityKeys = keys.stream()
                .filter(key -> key.kind() == IgnoredKey.Kind.SECURITY)
                .toList();
    }

    Verdict live() {
        Verdict verdict = of(Vitals::live, true);
        for (IncomingStatus status : receivers.get()) {
            verdict = status.needsRestart() ? with(verdict, status, false) : verdict;
        }
        return verdict;
    }

    private static Verdict with(Verdict verdict, IncomingStatus status, boolean up) {
        String text = status.state().text()
                + status.since()
                        .map(since -> " since " + since.truncatedTo(ChronoUnit.SECONDS))
                        .orElse("")
                + (status.detail().isEmpty() ? "" : ": " + status.detail());
        return new Verdict(verdict.up() && up, verdict.data()).with("incoming " + status.channel(), text);
    }

    Verdict ready() {
        Verdict ready = withStores(of(Vitals::ready, off), stores.get());
        if (!storesAreKnown.getAsBoolean()) {
            ready = new Verdict(false, ready.data()).with("stores", "unknown, since Tenants.stores() fails");
        }
        return log == null ? ready : ready.with("log", log);
    }

    /** Without their problems, since health endpoints rarely need a login. */
    private static Verdict withStores(Verdict ready, List<StoreStatus> listed) {
        if (listed.isEmpty()) {
            return ready;
        }
        long available = listed.stream()
                .filter(store -> store.state() == StoreStatus.State.AVAILABLE)
                .count();
        Verdict verdict = ready.with("stores", available + " of " + listed.size() + " available");
        List<StoreStatus> failing = listed.stream()
                .filter(store -> store.state().isFailing())
                .limit(MOST_NAMED_STORES)
                .toList();
        for (StoreStatus store : failing) {
            verdict = verdict.with("store " + store.name(), store.state().name().toLowerCase(Locale.ROOT));
        }
        return verdict;
    }

    Verdict channels() {
        Verdict verdict = of(Vitals::channels, true);
        for (IncomingStatus status : receivers.get()) {
            boolean unready = receiversAffectReadiness && status.state().isFailing() && !status.awaitsTopic();
            verdict = with(verdict, status, !unready);
        }
        for (IgnoredKey key : ignoredSecurityKeys) {
            verdict = verdict.with("setting " + key.key(), "has no effect: " + key.advice());
        }
        for (SlowCall call : slowCalls.get()) {
            String subject = "consumer " + call.consumer();
            if (!verdict.data().containsKey(subject)) {
                verdict = verdict.with(
                        subject,
                        call.method() + " has been running for "
                                + call.elapsed().toSeconds() + " s on channel '" + call.channel() + "'");
            }
        }
        return verdict;
    }

    private Verdict of(Function<Vitals, Verdict> check, boolean upWithout) {
        Vitals running = vitals;
        return running != null ? check.apply(running) : Verdict.of(upWithout, "relay", off ? "off" : "starting");
    }
}
