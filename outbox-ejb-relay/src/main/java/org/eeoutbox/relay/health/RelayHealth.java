package org.eeoutbox.relay.health;

import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.eeoutbox.internal.relay.StoreStatus;
import org.eeoutbox.relay.messaging.IgnoredKey;

/** Derives the three health checks from a node's status. */
final class RelayHealth {

    /** Keeps the response small when a database server with many stores fails. */
    private static final int MOST_NAMED_STORES = 20;

    private RelayHealth() {}

    /** DOWN if the heartbeat has stalled, if the server withholds its threads, or if only a restart can repair an incoming channel. */
    static Verdict live(NodeStatus node) {
        Verdict verdict = ofRelay(node, Vitals::live);
        if (node.threadsWithheld()) {
            verdict = new Verdict(false, verdict.data())
                    .with("threads", "the server does not run them; see OUTBOX-227 in the log");
        }
        for (IncomingStatus status : node.consumers().incoming()) {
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

    /** A failing listed store never makes it DOWN, since other tenants need this node. Nor does the WAL, since the relay polls. */
    static Verdict ready(NodeStatus node) {
        Verdict ready = withStores(ofRelay(node, Vitals::ready), node.stores().listed());
        if (!node.stores().known()) {
            ready = new Verdict(false, ready.data()).with("stores", "unknown, since Tenants.stores() fails");
        }
        return node.wal().isPresent() ? ready.with("log", node.wal().get()) : ready;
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

    /** Ignored security settings, stalled consumers and slow calls never make it DOWN, since every other node would have them too. */
    static Verdict channels(NodeStatus node) {
        Verdict verdict = ofRelay(node, Vitals::channels);
        NodeStatus.Consumers consumers = node.consumers();
        for (IncomingStatus status : consumers.incoming()) {
            boolean unready = consumers.affectReadiness() && status.state().isFailing() && !status.awaitsTopic();
            verdict = with(verdict, status, !unready);
        }
        for (IgnoredKey key : node.ignoredKeys()) {
            if (key.isSevere()) {
                verdict = verdict.with("setting " + key.key(), "has no effect: " + key.advice());
            }
        }
        for (StalledConsumer stalled : consumers.blocked()) {
            verdict = verdict.with("stalled " + stalled.channel(), stalled.reason());
        }
        for (SlowCall call : consumers.slowCalls()) {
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

    private static Verdict ofRelay(NodeStatus node, Function<Vitals, Verdict> check) {
        return node.relay().map(relay -> check.apply(relay.vitals())).orElse(Verdict.of(true, "relay", "off"));
    }
}
