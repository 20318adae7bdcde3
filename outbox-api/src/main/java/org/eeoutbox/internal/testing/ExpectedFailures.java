package org.eeoutbox.internal.testing;

import jakarta.transaction.RollbackException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The failures of consumers that one test expects. Not thread-safe. */
public final class ExpectedFailures {
    /** A chain of causes may be circular. */
    private static final int MAX_CAUSES = 100;

    private final Set<Class<? extends Throwable>> expected = new LinkedHashSet<>();
    private final Set<Class<? extends Throwable>> unmet = new LinkedHashSet<>();

    public void expect(Class<? extends Throwable> type) {
        expected.add(type);
        unmet.add(type);
    }

    public boolean isEmpty() {
        return expected.isEmpty();
    }

    /** Marks the expectations that a failure meets, and returns whether there are any. */
    public boolean meet(Throwable failure) {
        List<Class<? extends Throwable>> met = expected.stream()
                .filter(type -> chain(failure).anyMatch(type::isInstance))
                .toList();
        met.forEach(unmet::remove);
        return !met.isEmpty();
    }

    public void assertAllMet() {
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

    /** The failure and its causes, from the outside in. A test may expect any of them. */
    public static Stream<Throwable> chain(Throwable failure) {
        Stream.Builder<Throwable> chain = Stream.builder();
        Throwable each = failure;
        for (int length = 0; each != null && length < MAX_CAUSES; length++) {
            chain.add(each);
            each = next(each);
        }
        return chain.build();
    }

    /** Narayana attaches a database's refusal to commit as a suppressed exception. */
    private static @Nullable Throwable next(Throwable failure) {
        return failure instanceof RollbackException && failure.getCause() == null && failure.getSuppressed().length > 0
                ? failure.getSuppressed()[0]
                : failure.getCause();
    }
}
