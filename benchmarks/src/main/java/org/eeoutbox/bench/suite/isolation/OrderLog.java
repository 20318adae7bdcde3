package org.eeoutbox.bench.suite.isolation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eeoutbox.lab.Tally;
import org.jspecify.annotations.NullMarked;

/** The rows that the application and its two consumers have written, in their order. Times are in epoch milliseconds. */
@NullMarked
record OrderLog(List<Step> steps) {

    static final String FIRED = "fired";
    static final String SICK = "payments";
    static final String HEALTHY = "warehouse";

    /** An event has been fired, or has taken effect in a consumer. */
    record Step(String name, String order, int change, long committed) {
        String event() {
            return order + "#" + change;
        }
    }

    /** The time from an event's commit to that of its effect, or its age if it was not delivered. */
    record Lag(long millis, boolean delivered) {}

    /** The healthy consumer's lags, as known at {@code asOf}, for the events fired from {@code from} and before {@code to}. */
    List<Lag> lags(long from, long to, long asOf) {
        return lags(HEALTHY, from, to, asOf);
    }

    List<Lag> lags(String consumer, long from, long to, long asOf) {
        Map<String, Long> effects = new HashMap<>();
        named(consumer).forEach(step -> effects.putIfAbsent(step.event(), step.committed()));
        List<Lag> lags = new ArrayList<>();
        for (Step fired : named(FIRED)) {
            if (fired.committed() >= from && fired.committed() < to) {
                long effect = effects.getOrDefault(fired.event(), Long.MAX_VALUE);
                lags.add(new Lag(Math.min(effect, asOf) - fired.committed(), effect <= asOf));
            }
        }
        return lags;
    }

    /** How many effects of the two consumers are missing. */
    int missing() {
        return 2 * named(FIRED).size() - tally(SICK).events() - tally(HEALTHY).events();
    }

    /** How many effects are repeated or out of order. */
    int wrong() {
        return named(SICK).size()
                + named(HEALTHY).size()
                - tally(SICK).count(Tally.Arrival.NEXT)
                - tally(HEALTHY).count(Tally.Arrival.NEXT);
    }

    long lastCommit() {
        return steps.stream().mapToLong(Step::committed).max().orElseThrow();
    }

    List<Step> named(String name) {
        return steps.stream().filter(step -> step.name().equals(name)).toList();
    }

    private Tally tally(String consumer) {
        Tally tally = new Tally();
        named(consumer).forEach(step -> tally.add(step.order(), step.event(), step.change()));
        return tally;
    }
}
