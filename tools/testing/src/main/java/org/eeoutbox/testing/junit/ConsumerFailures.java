package org.eeoutbox.testing.junit;

import java.util.ArrayDeque;
import java.util.Deque;
import org.eeoutbox.internal.testing.ExpectedFailures;

/** Compares the consumers' failures with those that the test expects. Used by one thread at a time. */
final class ConsumerFailures {
    private final ExpectedFailures expected = new ExpectedFailures();
    private final Deque<ConsumerFailedException> unreported = new ArrayDeque<>();

    void expect(Class<? extends Throwable> type) {
        expected.expect(type);
    }

    /** Marks the expectations that a failure meets, and returns whether there are any. */
    boolean meetExpectations(Throwable failure) {
        return expected.meet(failure);
    }

    void add(ConsumerFailedException failure) {
        unreported.add(failure);
    }

    /** Throws and forgets the failures that were added since the last call. */
    void report() {
        ConsumerFailedException first = unreported.poll();
        if (first != null) {
            unreported.forEach(first::addSuppressed);
            unreported.clear();
            throw first;
        }
    }

    void assertExpectationsMet() {
        expected.assertAllMet();
    }
}
