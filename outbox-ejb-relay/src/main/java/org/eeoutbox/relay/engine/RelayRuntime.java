package org.eeoutbox.relay.engine;

import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import org.eeoutbox.spi.FailureClassifier;

/**
 * What a relay takes from its surroundings.
 *
 * @param threads what the workers run on
 * @param nanoClock a monotonic clock in nanoseconds, such as {@link System#nanoTime()}
 * @param random numbers from 0 to below 1 for the jitter of back-offs; used by several threads
 * @param classifier says whose fault a failed send is
 * @param listeners are told what happens
 * @param backpressure when to yield to the application
 */
public record RelayRuntime(
        WorkerThreads threads,
        LongSupplier nanoClock,
        DoubleSupplier random,
        FailureClassifier classifier,
        List<RelayListener> listeners,
        Backpressure backpressure) {

    /**
     * Copies the list.
     *
     * @param threads not null
     * @param nanoClock not null
     * @param random not null
     * @param classifier not null
     * @param listeners not null
     * @param backpressure not null
     */
    public RelayRuntime {
        listeners = List.copyOf(listeners);
    }

    /** For a relay that shares nothing with an application. */
    public RelayRuntime(
            WorkerThreads threads,
            LongSupplier nanoClock,
            DoubleSupplier random,
            FailureClassifier classifier,
            List<RelayListener> listeners) {
        this(threads, nanoClock, random, classifier, listeners, Backpressure.none(nanoClock));
    }
}
