package org.eeoutbox.simulation;

import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.eeoutbox.simulation.ReleasedCode.Job;
import org.eeoutbox.simulation.SmallRelease.Calls;
import org.eeoutbox.simulation.SmallRelease.Change;
import org.eeoutbox.simulation.SmallRelease.Course;
import org.eeoutbox.simulation.SmallRelease.End;
import org.eeoutbox.simulation.SmallRelease.Transport;
import org.eeoutbox.simulation.oracle.Consumer;
import org.eeoutbox.simulation.oracle.Effect;
import org.eeoutbox.simulation.oracle.Event;

/** Plays one {@link SmallRelease}, and judges it by what its consumers, its stored events and its operator show. */
final class ReleaseTrial {

    /** The simulation's README has their full wording. */
    enum Rule {
        FAILED_EVENT_STAYS,
        MISSING_EFFECT_ALERTS,
        ADVICE_HELPS,
        HEALTH_IS_QUIET,
        ONE_NAME_TAKES_EFFECT
    }

    /** The effect that one event should have in one consumer. */
    private record Work(Job job, Event event) {
        Work(Consumer consumer, Event event) {
            this(new Job(consumer, event.type()), event);
        }

        @Override
        public String toString() {
            return job.consumer() + " " + event;
        }
    }

    /** An event counts as failing from its fifth attempt on. */
    private static final int HOURS_OF_FAILURE = 5;

    private static final String SOUND_ORDER = ReleaseCluster.ORDERS.get(0);

    private final SmallRelease release;
    private final ReleaseShop shop;
    private final ReleaseCluster cluster;
    private final AtomicBoolean mended;
    private final Set<Work> promised = new HashSet<>();
    private final Set<Job> everRun = new HashSet<>();

    /** Includes the work of the time between a rollback and a return, which is not promised, but may be reported. */
    private final Set<Work> sinceFirstStart = new HashSet<>();

    private final Set<Work> failed = ConcurrentHashMap.newKeySet();
    private final Set<Work> discarded = new HashSet<>();
    private final Map<Rule, String> broken = new EnumMap<>(Rule.class);

    /** The node on which the changed part fails until the operator mends it. */
    private ReleaseNode faulty;

    /** The jobs of an application that has only been interrupted. */
    private Set<Job> restarting = Set.of();

    private ReleaseTrial(SmallRelease release, Site site) {
        this.release = release;
        this.shop = new ReleaseShop(0, site, release.transport() == Transport.LOCAL, release.callsOverlap());
        this.cluster = new ReleaseCluster(shop);
        this.mended = new AtomicBoolean(release.calls() == Calls.SUCCEEDING);
    }

    /** Returns the first violation of each rule. */
    static Map<Rule, String> play(SmallRelease release, Site site) {
        ReleaseTrial trial = new ReleaseTrial(release, site);
        try (trial.cluster) {
            trial.release();
            trial.followAdvice();
        }
        return trial.broken;
    }

    private void release() {
        if (release.sources().web != null) {
            cluster.start(ReleasedCode.WEB, release.sources().web, this::store);
        }
        ReleaseNode old = start(/* released= */ false);
        if (release.isRefused()) {
            releaseAfterRefusal(old);
        } else {
            roll(old);
        }
        if (release.sources().web != null) {
            restartWorker();
        }
    }

    /** Stops the old node first, as the message says, unless the release is given up. A rollback is never refused, so it still rolls. */
    private void releaseAfterRefusal(ReleaseNode old) {
        cluster.expectRefusal(ReleasedCode.after(release), release.sources().after);
        traffic();
        if (release.course() == Course.WITHDRAWN) {
            judge();
            return;
        }
        cluster.end(old, release.end());
        cluster.skipHour();
        ReleaseNode next = start(/* released= */ true);
        judge();
        if (release.course() == Course.ROLLED_BACK) {
            start(/* released= */ false);
            end(next);
        }
    }

    private void roll(ReleaseNode old) {
        ReleaseNode next = start(/* released= */ true);
        switch (release.course()) {
            case COMPLETED -> end(old);
            case WITHDRAWN -> end(next);
            case ROLLED_BACK -> {
                end(old);
                start(/* released= */ false);
                end(next);
            }
            case REPEATED -> {
                end(next);
                start(/* released= */ true);
                end(old);
            }
        }
    }

    private ReleaseNode start(boolean released) {
        boolean fails = faulty == null && released != (release.change() == Change.REMOVED);
        ReleaseNode node = start(released, fails);
        faulty = fails ? node : faulty;
        traffic();
        return node;
    }

    private ReleaseNode start(boolean released, boolean fails) {
        return cluster.start(
                released ? ReleasedCode.after(release) : ReleasedCode.before(release),
                released ? release.sources().after : release.sources().before,
                fails ? this::failOrStore : this::store);
    }

    private void end(ReleaseNode node) {
        cluster.end(node, release.end());
        traffic();
        cluster.skipHour();
        traffic();
        judge();
    }

    private void restartWorker() {
        ReleaseNode worker = cluster.nodes().get(1);
        restarting = cluster.jobs();
        cluster.end(worker, release.end());
        cluster.skipHour();
        traffic();
        restarting = Set.of();
        boolean released =
                switch (release.course()) {
                    case COMPLETED, REPEATED -> true;
                    case WITHDRAWN, ROLLED_BACK -> false;
                };
        start(released, /* fails= */ false);
        judge();
    }

    /** Each running node receives some events, which all running consumers are promised. */
    private void traffic() {
        Set<Job> jobs = new HashSet<>(cluster.jobs());
        jobs.addAll(restarting);
        everRun.addAll(jobs);
        for (ReleaseNode node : cluster.nodes()) {
            for (Event event : cluster.deliverOn(node)) {
                promised.addAll(workFor(event, jobs));
                sinceFirstStart.addAll(workFor(event, everRun));
            }
        }
    }

    private static List<Work> workFor(Event event, Set<Job> jobs) {
        return jobs.stream()
                .filter(job -> job.type().equals(event.type()))
                .map(job -> new Work(job, event))
                .toList();
    }

    private void failOrStore(Consumer consumer, String payload) {
        Work work = new Work(consumer, shop.tables.event(payload));
        if (!mended.get()
                && work.job().equals(ReleasedCode.changed(release))
                && !work.event().aggregate().equals(SOUND_ORDER)) {
            failed.add(work);
            throw new IllegalStateException("This release has a bug.");
        }
        store(consumer, payload);
    }

    private void store(Consumer consumer, String payload) {
        shop.tables.insert(new Effect(consumer, shop.tables.event(payload), shop.history.tick()));
    }

    /** Lets time pass, and checks the rules that hold without an operator. */
    private OnCall judge() {
        boolean failing = !mended.get() && faulty != null && cluster.nodes().contains(faulty);
        for (int hours = failing ? HOURS_OF_FAILURE : 1; hours > 0; hours--) {
            cluster.skipHour();
        }
        OnCall seen = OnCall.look(shop.site, cluster.nodes());
        Set<Work> stored = stored();
        Set<Work> dropped = lacking(failed);
        dropped.removeAll(stored);
        Set<Work> missing = lacking(promised);
        check(Rule.FAILED_EVENT_STAYS, dropped.isEmpty(), "dropped " + dropped);
        check(Rule.MISSING_EFFECT_ALERTS, missing.isEmpty() || seen.isAlarmed(), "missing " + missing + ", " + seen);
        boolean healthy = missing.isEmpty()
                && stored.isEmpty()
                && lacking(sinceFirstStart).stream()
                        .noneMatch(work -> cluster.jobs().contains(work.job()));
        check(Rule.HEALTH_IS_QUIET, !healthy || seen.isQuiet(), seen.toString());
        if (release.end() == End.STOPPED) {
            Set<Work> twice = underBothNames();
            check(Rule.ONE_NAME_TAKES_EFFECT, twice.isEmpty(), "twice " + twice);
        }
        return seen;
    }

    /** Does what the status says, once. Events keep arriving meanwhile. */
    private void followAdvice() {
        OnCall seen = OnCall.look(shop.site, cluster.nodes());
        if (seen.advisesFix()) {
            mended.set(true);
        }
        for (String command : seen.commands()) {
            Set<Work> before = stored();
            OnCall.confirm(shop.site, command);
            if (command.startsWith("outboxctl discard")) {
                before.removeAll(stored());
                before.retainAll(lacking(before));
                check(
                        Rule.ADVICE_HELPS,
                        before.stream().noneMatch(this::isStillWanted),
                        "a running method needed " + before + ", " + seen);
                discarded.addAll(before);
            }
            if (command.startsWith("outboxctl forget")) {
                traffic();
                cluster.skip(Duration.ofSeconds(15));
            }
        }
        traffic();
        OnCall after = judge();
        Set<Work> missing = lacking(promised);
        Set<Work> stored = stored();
        check(
                Rule.ADVICE_HELPS,
                missing.isEmpty() && stored.isEmpty(),
                "missing " + missing + ", stored " + stored + " after " + seen.commands() + ", " + after);
    }

    /** Whether a running method has the name for which an event is stored. */
    private boolean isStillWanted(Work work) {
        return cluster.jobs().contains(work.job()) && release.change() != Change.RENAMED;
    }

    /** Selects the work that has had no effect, and that the operator has not discarded. */
    private Set<Work> lacking(Set<Work> wanted) {
        Set<Work> lacking = new HashSet<>(wanted);
        shop.tables.effects().forEach(effect -> lacking.remove(new Work(effect.consumer(), effect.event())));
        lacking.removeAll(discarded);
        return lacking;
    }

    private Set<Work> stored() {
        return shop.tables.unpublished().stream()
                .map(row -> new Work(row.consumer(), row.event()))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private Set<Work> underBothNames() {
        List<Effect> effects = shop.tables.effects();
        Set<Work> both = of(Consumer.BILLING, effects);
        both.retainAll(of(Consumer.INVOICING, effects));
        return both;
    }

    private static Set<Work> of(Consumer name, List<Effect> effects) {
        return effects.stream()
                .filter(effect -> effect.consumer() == name)
                .map(effect -> new Work(name, effect.event()))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private void check(Rule rule, boolean holds, String otherwise) {
        if (!holds) {
            broken.putIfAbsent(rule, otherwise);
        }
    }
}
