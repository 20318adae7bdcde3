package org.eeoutbox.testing.junit;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the consumers' failures with those that the test expects. Used by one thread at a time. */
final class ConsumerFailures {
    private final Set<Class<? extends Throwable>> expected = new LinkedHashSet<>();
    private final Set<Class<? extends Throwable>> unmet = new LinkedHashSet<>();
    private final Deque<ConsumerFailedException> unreported = new ArrayDeque<>();

    void expect(Class<? extends Throwable> type) {
        expected.add(type);
        unmet.add(type);
    }

    /** Marks the expectations that a failure meets, and returns whether there are any. */
    boolean meetExpectations(Throwable failure) {
        List<Class<? extends Throwable>> met = expected.stream()
                .filter(type -> RootCause.chain(failure).anyMatch(type::isInstance))
                .toList();
        met.forEach(unmet::remove);
        return !met.isEmpty();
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
        if (unmet.isEmpty()) {
            return;
        }
        String types = unmet.stream()
                .filter(type -> type != Throwable.class)
                .map(type -> " with " + type.getName())
                .collect(Collectors.joining(" and"));
        throw new AssertionError("The test expects a consumer to fail" + types + ", but none did. Check that it calls"
                + " relay() or receive() afterwards, or remove the expectation.");
    }
}
