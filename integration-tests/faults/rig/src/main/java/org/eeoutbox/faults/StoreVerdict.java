package org.eeoutbox.faults;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What {@link StoreChecker} has found.
 *
 * @param events committed, on both channels
 * @param parked copies of events whose consumer has failed, or that were behind such a one
 * @param moved events that the other stores committed during the outage, and published and consumed before its end
 * @param slowest the longest time from one of those commits to its effect
 */
@NullMarked
record StoreVerdict(int events, int effects, int parked, int moved, Duration slowest, List<Finding> findings) {

    static final StoreVerdict NOTHING = new StoreVerdict(0, 0, 0, 0, Duration.ZERO, List.of());

    /** The violations. */
    enum Kind {
        LOST,
        REPEATED,
        MISORDERED,
        WRONG_TENANT,
        PHANTOM,
        LEFT_OVER,
        STALLED,
        UNTESTED
    }

    record Finding(Kind kind, String what) {}

    boolean good() {
        return findings.isEmpty();
    }

    long count(Kind kind) {
        return findings.stream().filter(finding -> finding.kind() == kind).count();
    }

    StoreVerdict plus(StoreVerdict other) {
        return new StoreVerdict(
                events + other.events,
                effects + other.effects,
                parked + other.parked,
                moved + other.moved,
                Collections.max(List.of(slowest, other.slowest)),
                Stream.concat(findings.stream(), other.findings.stream()).toList());
    }

    /** The counts in one line. */
    String counts() {
        String violations = Stream.of(Kind.values())
                .map(kind -> kind.name().toLowerCase(Locale.ROOT).replace('_', '-') + "=" + count(kind))
                .collect(Collectors.joining(" "));
        return "events=" + events + " effects=" + effects + " " + violations + " parked=" + parked
                + " moved-during-outage=" + moved + " slowest-ms=" + slowest.toMillis();
    }
}
