package org.eeoutbox.examples.recipes;

import jakarta.enterprise.context.ApplicationScoped;
import java.lang.System.Logger.Level;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.EventMetadata;

/** Reports the records that the consumers of the payments have given up on. */
@ApplicationScoped
public class DeadLetters {

    private static final System.Logger LOG = System.getLogger(DeadLetters.class.getName());

    @Incoming("dead-payments")
    public void on(byte[] payload, EventMetadata event) {
        String reason = event.header("dead-letter-reason").orElse("unknown");
        LOG.log(Level.ERROR, "Event {0} of {1} bytes was not processed: {2}", event.id(), payload.length, reason);
    }
}
