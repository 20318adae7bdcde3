package org.eeoutbox.faults;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eeoutbox.faults.EffectTable.Effect;
import org.eeoutbox.faults.Script.Subject;
import org.eeoutbox.faults.Verdict.Finding;
import org.eeoutbox.faults.Verdict.Kind;
import org.jspecify.annotations.NullMarked;

/** Compares the rows that the misbehaving consumers have committed with the events that they were due. */
@NullMarked
final class EffectChecker {

    private final Map<Subject, Long> positions = new HashMap<>();
    private final List<Finding> findings = new ArrayList<>();

    /** An event that must take effect at a consumer. */
    record Due(String consumer, String account, String key, boolean ordered) {

        Subject subject() {
            return new Subject(consumer, key);
        }
    }

    /**
     * The end of a hang or of a series of failures.
     *
     * @param subject what hung or failed
     * @param probes the keys of healthy aggregates' events that were committed while it did
     * @param lastPosition the position of the latest effect when it ended
     */
    record Resolution(Subject subject, List<String> probes, long lastPosition) {}

    /**
     * What is known of the consumers after a run.
     *
     * @param due each account's events in the order in which they must take effect
     * @param effects in the order of their positions
     * @param resolutions one per incident during which healthy aggregates had to go on
     * @param quarantined the error of each event that was quarantined because of a consumer, by its key
     * @param misbehaved the keys of the events on which a consumer misbehaved
     */
    record Evidence(
            List<Due> due,
            List<Effect> effects,
            List<Resolution> resolutions,
            Map<String, String> quarantined,
            Set<String> misbehaved) {}

    private EffectChecker() {}

    static List<Finding> check(Evidence evidence) {
        EffectChecker checker = new EffectChecker();
        Set<Subject> due = new HashSet<>();
        evidence.due().forEach(each -> due.add(each.subject()));
        evidence.effects().forEach(effect -> checker.checkRow(effect, due));
        checker.checkCompleteAndOrdered(evidence.due());
        evidence.resolutions().forEach(checker::checkProgress);
        evidence.quarantined().forEach((key, error) -> {
            if (!evidence.misbehaved().contains(key)) {
                checker.findings.add(new Finding(
                        Kind.QUARANTINED_BY_OUTAGE,
                        key + ": no consumer misbehaved, but it was quarantined: " + error));
            }
        });
        return checker.findings;
    }

    private void checkRow(Effect effect, Set<Subject> due) {
        Subject subject = new Subject(effect.consumer(), effect.key());
        if (!due.contains(subject)) {
            found(Kind.PHANTOM, subject, "it has an effect, but was never committed or delivered");
        }
        if (!effect.ending().equals(Downstream.SUCCEED)) {
            found(Kind.PHANTOM, subject, "a failed call (" + effect.ending() + ") has committed its effect");
        }
        if (positions.putIfAbsent(subject, effect.position()) != null) {
            found(Kind.EFFECT_REPEATED, subject, "it has another effect at position " + effect.position());
        }
    }

    private void checkCompleteAndOrdered(List<Due> all) {
        Map<List<String>, Due> latest = new HashMap<>();
        for (Due due : all) {
            if (!positions.containsKey(due.subject())) {
                found(Kind.EFFECT_LOST, due.subject(), "it has no effect on " + due.account());
            } else if (due.ordered()) {
                Due before = latest.put(List.of(due.consumer(), due.account()), due);
                if (before != null && position(before.subject()) > position(due.subject())) {
                    found(
                            Kind.EFFECT_MISORDERED,
                            due.subject(),
                            "it took effect on " + due.account() + " before its predecessor " + before.key());
                }
            }
        }
    }

    private void checkProgress(Resolution resolution) {
        for (String consumer : Consumers.OF_LEDGER) {
            List<String> late = resolution.probes().stream()
                    .filter(key -> position(new Subject(consumer, key)) > resolution.lastPosition())
                    .toList();
            if (!late.isEmpty()) {
                found(Kind.STALLED, resolution.subject(), "while it hung or failed, " + consumer + " missed " + late);
                return;
            }
        }
    }

    private long position(Subject subject) {
        return positions.getOrDefault(subject, Long.MAX_VALUE);
    }

    private void found(Kind kind, Subject subject, String what) {
        findings.add(new Finding(kind, subject.key() + " at " + subject.consumer() + ": " + what));
    }
}
