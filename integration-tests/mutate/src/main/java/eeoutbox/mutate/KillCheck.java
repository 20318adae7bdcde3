package eeoutbox.mutate;

import eeoutbox.mutate.TestReply.Ending;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** Decides whether tests kill a mutant: one must fail with it, pass without it, and fail with it again. Thread-safe. */
final class KillCheck {

    /** Added to the limit after the first failure, so that a test's own waits can end: slower is not yet killed. */
    private static final long CONFIRM_MILLIS = 90_000;

    /** Tests that have failed without a mutant in a new JVM. They are not run again. */
    final Set<String> broken = new ConcurrentSkipListSet<>();

    /** Returns the confirmed failure, or else a reply that has passed. */
    TestReply run(JvmLease jvm, List<String> tests, MutantCode mutant, long limitMillis) {
        List<String> remaining = new ArrayList<>(tests);
        remaining.removeAll(broken);
        boolean reached = false;
        while (!remaining.isEmpty()) {
            TestReply first = withMutant(jvm, remaining, mutant, limitMillis);
            reached |= first.reached();
            if (first.passed()) {
                break;
            }
            List<String> suspects = first.test() == null ? List.copyOf(remaining) : List.of(first.test());
            remaining.removeAll(suspects);

            long longLimit = limitMillis + CONFIRM_MILLIS;
            long start = System.nanoTime();
            if (first.lostJvm() || !jvm.run(suspects, null, longLimit).passed()) {
                // The mutant may have damaged the JVM, or the test may pass only once in each. Use two new ones.
                jvm.restart();
                start = System.nanoTime();
                boolean passes = jvm.run(suspects, null, longLimit).passed();
                jvm.restart();
                if (!passes) {
                    broken.addAll(suspects);
                    continue;
                }
            }
            // On a loaded machine, the limit grows with the time that the tests have just needed.
            long controlMillis = (System.nanoTime() - start) / 1_000_000;
            TestReply second = withMutant(jvm, suspects, mutant, Math.max(longLimit, 3 * controlMillis));
            if (!second.passed() && second.reached()) {
                return second;
            }
        }
        return new TestReply(Ending.PASSED, null, "", reached);
    }

    private static TestReply withMutant(JvmLease jvm, List<String> tests, MutantCode mutant, long limitMillis) {
        TestReply reply = jvm.run(List.copyOf(tests), mutant, limitMillis);
        if (reply.ending() == Ending.ERROR) {
            throw new MutateException("cannot load a mutant of " + mutant.className() + ": " + reply.cause());
        }
        return reply;
    }
}
