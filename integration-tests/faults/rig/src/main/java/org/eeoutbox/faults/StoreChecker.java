package org.eeoutbox.faults;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.eeoutbox.faults.StoreRows.Effect;
import org.eeoutbox.faults.StoreRows.Entry;
import org.eeoutbox.faults.StoreRows.Event;
import org.eeoutbox.faults.StoreVerdict.Finding;
import org.eeoutbox.faults.StoreVerdict.Kind;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.NullMarked;

/** Judges a run with several stores by the rows in their databases. */
@NullMarked
final class StoreChecker {

    /**
     * One store's outage. What the others commit between {@code from} and {@code to} must be published and consumed
     * before its {@code end}.
     */
    record Watch(String unavailable, Instant from, Instant to, Instant end) {

        boolean covers(Entry entry) {
            return !entry.at().isBefore(from) && entry.at().isBefore(to);
        }
    }

    private final StoreRows rows;
    private final List<Finding> findings = new ArrayList<>();
    private final List<Duration> delays = new ArrayList<>();

    private StoreChecker(StoreRows rows) {
        this.rows = rows;
    }

    /** Checks the rows of all databases. That of the default store has no tenant, and so must have no row. */
    static StoreVerdict check(List<StoreRows> databases, Watch watch) {
        return databases.stream()
                .map(rows -> new StoreChecker(rows).verdict(watch))
                .reduce(StoreVerdict.NOTHING, StoreVerdict::plus);
    }

    private StoreVerdict verdict(Watch watch) {
        checkTenants();
        rows.events().stream().filter(event -> !event.isPublished()).forEach(event -> report(Kind.LEFT_OVER, event));
        List<Entry> watched = rows.entries().stream().filter(watch::covers).toList();
        boolean available = !rows.store().equals(watch.unavailable());
        for (String channel : StoreRows.CHANNELS) {
            Map<String, Effect> effects = checkEffects(channel);
            if (available) {
                checkMovement(channel, watched, effects, watch.end());
            }
        }
        int parked = (int) rows.events().stream().filter(Event::isParkedCopy).count();
        if (!rows.store().equals(Tenants.DEFAULT_STORE)) {
            if (available && watched.isEmpty()) {
                report(Kind.STALLED, "has committed nothing during the outage");
            }
            if (!available && !watched.isEmpty()) {
                report(Kind.UNTESTED, "has committed during its own outage");
            }
            if (parked == 0) {
                report(Kind.UNTESTED, "has parked no event");
            }
        }
        return new StoreVerdict(
                rows.entries().size() * StoreRows.CHANNELS.size(),
                rows.effects().size(),
                parked,
                delays.size(),
                delays.isEmpty() ? Duration.ZERO : Collections.max(delays),
                findings);
    }

    private void checkTenants() {
        rows.entries().stream()
                .filter(entry -> !entry.tenant().equals(rows.store()))
                .forEach(entry -> report(Kind.WRONG_TENANT, entry));
        rows.effects().stream()
                .filter(effect -> !effect.tenant().equals(rows.store()))
                .forEach(effect -> report(Kind.WRONG_TENANT, effect));
        rows.events().stream()
                .filter(event -> !event.aggregateId().startsWith(rows.store() + "/"))
                .forEach(event -> report(Kind.WRONG_TENANT, event));
    }

    /** Returns the first effect of each entry, by its key. */
    private Map<String, Effect> checkEffects(String channel) {
        Map<String, Entry> entries = rows.entries().stream().collect(Collectors.toMap(Entry::key, entry -> entry));
        Map<String, Effect> first = new HashMap<>();
        Map<String, Long> newest = new HashMap<>();
        for (Effect effect : rows.effects()) {
            if (!effect.channel().equals(channel) || !effect.tenant().equals(rows.store())) {
                continue;
            }
            Entry entry = entries.get(effect.key());
            if (entry == null) {
                report(Kind.PHANTOM, effect);
            } else if (first.putIfAbsent(effect.key(), effect) != null) {
                report(Kind.REPEATED, effect);
            } else if (newest.merge(entry.account(), entry.number(), Math::max) > entry.number()) {
                report(Kind.MISORDERED, effect);
            }
        }
        rows.entries().stream()
                .filter(entry -> !first.containsKey(entry.key()))
                .forEach(entry -> report(Kind.LOST, entry + " on " + channel));
        return first;
    }

    private void checkMovement(String channel, List<Entry> watched, Map<String, Effect> effects, Instant end) {
        Map<String, Instant> published = new HashMap<>();
        rows.events().stream()
                .filter(event -> event.isPublished() && event.channel().equals(channel))
                .forEach(event -> published.put(event.aggregateId() + " " + event.sequence(), event.at()));
        for (Entry entry : watched) {
            Effect effect = effects.get(entry.key());
            String event = entry.tenant() + "/" + entry.account() + " " + entry.number();
            if (!published.getOrDefault(event, Instant.MAX).isBefore(end)) {
                report(Kind.STALLED, entry + " was not published on " + channel + " during the outage");
            } else if (effect == null || !effect.at().isBefore(end)) {
                report(Kind.STALLED, entry + " was not consumed from " + channel + " during the outage");
            } else {
                delays.add(Duration.between(entry.at(), effect.at()));
            }
        }
    }

    private void report(Kind kind, Object what) {
        findings.add(new Finding(kind, "store " + rows.store() + ": " + what));
    }
}
