package org.eeoutbox.quarkus.internal;

import jakarta.inject.Singleton;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.testing.server.internal.DeliveryWatch;
import org.eeoutbox.testing.server.internal.DeliveryWatches;

/** The events of the running {@code @QuarkusTest}, and the failures that it expects. Thread-safe. */
@Singleton
public final class CurrentTest {

    private final DeliveryWatches watches;
    private final Set<Class<? extends Throwable>> expected = new HashSet<>();
    private final Set<Class<? extends Throwable>> unmet = new LinkedHashSet<>();
    private DeliveryWatch watch;

    CurrentTest(DeliveryWatches watches) {
        this.watches = watches;
        this.watch = watches.open();
    }

    synchronized void begin() {
        watch.close();
        watch = watches.open();
        expected.clear();
        unmet.clear();
    }

    /** Follows the events that have been committed since the test began. */
    public synchronized DeliveryWatch watch() {
        return watch;
    }

    public synchronized void expect(Class<? extends Throwable> type) {
        expected.add(type);
        unmet.add(type);
    }

    public synchronized boolean expectsFailures() {
        return !expected.isEmpty();
    }

    /** Returns whether the test expects a failure, and counts the matching expectations as met. */
    public synchronized boolean accept(Throwable failure) {
        Predicate<Class<? extends Throwable>> matches =
                type -> Causes.of(failure).anyMatch(type::isInstance);
        unmet.removeIf(matches);
        return expected.stream().anyMatch(matches);
    }

    synchronized void requireExpectedFailures() {
        if (!unmet.isEmpty()) {
            throw new AssertionError(
                    "The test expects a consumer to fail with "
                            + unmet.iterator().next().getName()
                            + ", but none did. Check that it calls relay() or receive() afterwards, or remove the expectation.");
        }
    }
}
