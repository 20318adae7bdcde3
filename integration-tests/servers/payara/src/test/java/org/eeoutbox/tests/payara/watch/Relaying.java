package org.eeoutbox.tests.payara.watch;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.util.concurrent.Semaphore;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;

/** A local consumer that fires another event, and one that waits until a request releases it. */
@ApplicationScoped
@Path("relaying")
public class Relaying {

    private final Semaphore released = new Semaphore(0);

    @Inject
    Outbox outbox;

    @Incoming("chain")
    @Idempotent("relaying")
    public void forward(@ConsumedEvent(type = "forward") String event) {
        outbox.append(OutboxMessage.about("chain", "1")
                .type("forwarded")
                .channel("chain")
                .json("{}")
                .build());
    }

    @Incoming("hanging")
    public void hang(@ConsumedEvent(type = "hang") String event) throws InterruptedException {
        released.acquire();
    }

    @POST
    public void release() {
        released.release();
    }
}
