package org.eeoutbox.simulation.oracle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What has happened in one run, by a logical clock that all threads share. Thread-safe. */
public final class History {

    private final List<Step> steps = new ArrayList<>();
    private final long begun = System.nanoTime();
    private long clock;

    /** The real time since the run began. */
    public Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    /** A step that has to be described, and then begun. */
    public Step step(Step.Kind kind) {
        return new Step(kind, this);
    }

    /** Records something that only the reader needs. */
    public void note(String text) {
        step(Step.Kind.NOTE).note(text).begin();
    }

    /** Runs a change together with the step that records it, so that no other step comes between them. */
    public synchronized void atomically(Runnable change) {
        change.run();
    }

    /** Advances the clock. */
    public synchronized long tick() {
        return ++clock;
    }

    /** The last tick. */
    public synchronized long now() {
        return clock;
    }

    synchronized void add(Step step) {
        step.start = tick();
        steps.add(step);
    }

    /** The matching steps, in the order in which they began. */
    synchronized List<Step> where(Predicate<Step> condition) {
        return steps.stream().filter(condition).toList();
    }

    synchronized boolean has(Predicate<Step> condition) {
        return steps.stream().anyMatch(condition);
    }

    /** Whether a consumer is being called. */
    public boolean hasOpenCall() {
        return has(step -> step.kind == Step.Kind.INVOKE && step.isOpen());
    }

    /** Whether the broker or the relay has finished delivering an event, as opposed to a copy of it. */
    public boolean isDelivered(Event event) {
        return has(step -> (step.kind == Step.Kind.RECEIVE || step.kind == Step.Kind.SEND)
                && step.consumer == null
                && step.isAbout(event)
                && step.result == Step.Result.OK);
    }

    /** Prints what concerns a violation, in at most {@code limit} lines. */
    public String shortened(Violation violation, List<Effect> effects, int limit) {
        Map<Long, String> lines = new TreeMap<>();
        where(step -> isRelevant(step.aggregate, violation)).forEach(step -> lines.put(step.start, step.toString()));
        effects.stream()
                .filter(effect -> isRelevant(effect.event().aggregate(), violation))
                .forEach(effect -> lines.put(effect.tick(), effect.toString()));
        List<String> all = new ArrayList<>(lines.values());

        if (all.size() > limit) {
            int omitted = all.size() - limit;
            all.subList(limit * 3 / 4, limit * 3 / 4 + omitted).clear();
            all.add(limit * 3 / 4, "            (" + omitted + " more steps)");
        }
        return all.stream().collect(Collectors.joining("\n", "", "\n"));
    }

    private static boolean isRelevant(String aggregate, Violation violation) {
        return aggregate.isEmpty() || violation.aggregate().isEmpty() || aggregate.equals(violation.aggregate());
    }
}
