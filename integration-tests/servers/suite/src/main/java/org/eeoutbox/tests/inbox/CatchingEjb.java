package org.eeoutbox.tests.inbox;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.jspecify.annotations.NullMarked;

/** One of the {@link Catchers}, in a container-managed transaction. */
@NullMarked
@Stateless
public class CatchingEjb {

    @Inject
    Catchers.Work work;

    @Incoming(Catchers.CHANNEL)
    public void on(@ConsumedEvent(type = "ejb") Catchers.Task task) throws Exception {
        work.run(task);
    }
}
