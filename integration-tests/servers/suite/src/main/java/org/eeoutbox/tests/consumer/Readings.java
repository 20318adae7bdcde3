package org.eeoutbox.tests.consumer;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.concurrent.CompletableFuture;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.jspecify.annotations.NullMarked;

/** Consumers without the inbox, of which one waits for {@link #release}. */
@NullMarked
@ApplicationScoped
public class Readings {

    public record Reading(String meter, int number) {}

    private final CompletableFuture<Void> released = new CompletableFuture<>();

    @Inject
    Calls calls;

    @Incoming("committed")
    public void onCommitted(Reading reading) {
        calls.add(reading.meter(), Integer.toString(reading.number()));
    }

    @Incoming("rebalanced")
    public void onRebalanced(Reading reading) {
        calls.add(reading.meter(), Integer.toString(reading.number()));
        released.join();
    }

    void release() {
        released.complete(null);
    }
}
