package org.eeoutbox.tests.payara.discovery;

import jakarta.enterprise.context.ApplicationScoped;
import org.eeoutbox.EventId;
import org.eeoutbox.Idempotent;

/** Consumers whose effects could happen twice, or not at all. */
@ApplicationScoped
public class FaultyConsumers {

    @Idempotent("hidden")
    private void hidden(@EventId String id) {}

    @Idempotent("one")
    void first(@EventId String id) {
        hidden(id);
    }

    @Idempotent("one")
    void second(@EventId String id) {}
}
