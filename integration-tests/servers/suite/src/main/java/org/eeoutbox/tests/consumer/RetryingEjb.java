package org.eeoutbox.tests.consumer;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Duration;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.tests.consumer.Endings.Asked;
import org.eeoutbox.tests.consumer.Endings.Effects;
import org.jspecify.annotations.NullMarked;

/** Writes its effect in a container-managed transaction, and in its first call then throws what the event names. */
@NullMarked
@Stateless
public class RetryingEjb {

    @Inject
    Effects effects;

    @Incoming("endings")
    public void on(Asked event) throws IOException {
        if (!event.consumer().startsWith("retry-") || !effects.write(event.id(), event.consumer())) {
            return;
        }
        switch (event.consumer()) {
            case "retry-never" -> throw new PermanentFailureException("The event is invalid.");
            case "retry-later" -> throw new RetryAfterException("The service is busy.", Duration.ofMillis(200));
            // The container passes this one on, and wraps the next in an EJBException.
            case "retry-checked" -> throw new FileNotFoundException("The template is missing.");
            default -> throw new NumberFormatException("The amount is invalid.");
        }
    }
}
