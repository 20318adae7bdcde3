package org.eeoutbox.quarkus.internal;

import jakarta.inject.Singleton;
import org.eeoutbox.internal.testing.ExpectedFailures;
import org.eeoutbox.testing.server.internal.DeliveryWatch;
import org.eeoutbox.testing.server.internal.DeliveryWatches;

/** The events of the running {@code @QuarkusTest}, and the failures that it expects. Thread-safe. */
@Singleton
public final class CurrentTest {

    private final DeliveryWatches watches;
    private ExpectedFailures expected = new ExpectedFailures();
    private DeliveryWatch watch;

    CurrentTest(DeliveryWatches watches) {
        this.watches = watches;
        this.watch = watches.open();
    }

    synchronized void begin() {
        watch.close();
        watch = watches.open();
        expected = new ExpectedFailures();
    }

    /** Follows the events that have been committed since the test began. */
    public synchronized DeliveryWatch watch() {
        return watch;
    }

    public synchronized void expect(Class<? extends Throwable> type) {
        expected.expect(type);
    }

    /** Returns whether the test expects a failure, and counts the matching expectations as met. */
    public synchronized boolean accept(Throwable failure) {
        return expected.meet(failure);
    }

    synchronized void requireExpectedFailures() {
        expected.assertAllMet();
    }
}
