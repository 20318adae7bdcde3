package org.eeoutbox.testing.server;

import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.io.File;
import java.net.URISyntaxException;
import java.time.Duration;
import org.eeoutbox.testing.server.internal.ConsumerFailure;
import org.eeoutbox.testing.server.internal.DeliveryWatch;
import org.eeoutbox.testing.server.internal.DeliveryWatches;

/**
 * Lets a test inside a server wait until its events are delivered. Add {@link #jar()} to the test's archive, and inject this bean.
 *
 * <pre>{@code
 * outbox.awaitDelivery(() -> orders.place(TEN));
 * assertEquals(1, orders.invoices().size());
 * }</pre>
 *
 * <p>It only observes: the application's own relay delivers, with its own settings. Thread-safe, but tests that run in
 * parallel in one deployment see each other's events and failures.
 */
@Dependent
public final class ServerOutbox {

    /**
     * Code that commits events.
     *
     * @param <E> the checked exception that it throws, if any
     */
    @FunctionalInterface
    public interface Action<E extends Exception> {
        /**
         * Runs the code.
         *
         * @throws E which reaches the test unchanged
         */
        void run() throws E;
    }

    private final DeliveryWatches watches;

    @Inject
    ServerOutbox(DeliveryWatches watches) {
        this.watches = watches;
    }

    /**
     * Finds this library on the test's class path, for the method that builds the archive.
     *
     * @return the jar, which needs no other library than the application's outbox
     */
    public static File jar() {
        try {
            return new File(ServerOutbox.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(
                    "Cannot locate outbox-server-testing. Add its jar to the archive by its path.", e);
        }
    }

    /**
     * Runs an action, and {@linkplain #awaitDelivery(Duration, Action) waits for its events} for up to a minute.
     *
     * @param action commits at least one event
     * @param <E> the action's exception
     * @throws E if the action throws it
     */
    public <E extends Exception> void awaitDelivery(Action<E> action) throws E {
        awaitDelivery(Duration.ofMinutes(1), action);
    }

    /**
     * Runs an action, and waits for the events that the application commits from now on, including those that consumers
     * fire. An event is delivered when it has left the outbox, and each of the application's typed consumers has committed
     * it, also behind a broker. Earlier events, and those that are scheduled for later, are not awaited.
     *
     * @param timeout how long to wait after the action
     * @param action commits at least one event, on any thread
     * @param <E> the action's exception
     * @throws E if the action throws it
     * @throws AssertionError if a consumer fails, with its exception as the cause; or if an event is not delivered in time,
     *     or there is none
     * @throws IllegalStateException in a transaction
     */
    public <E extends Exception> void awaitDelivery(Duration timeout, Action<E> action) throws E {
        try (DeliveryWatch watch = watches.open()) {
            action.run();
            ConsumerFailure.throwIfAny(watch.await(timeout, /* needsEvent= */ true), failure -> "");
        }
    }
}
