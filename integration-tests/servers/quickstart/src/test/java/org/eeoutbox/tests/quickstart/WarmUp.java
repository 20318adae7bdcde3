package org.eeoutbox.tests.quickstart;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.concurrent.CountDownLatch;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

/** Added to the quickstart: a startup observer that returns only when a consumer has been called. */
@ApplicationScoped
public class WarmUp {

    @Outboxed(aggregate = "cache", type = "cache.requested", channel = "caches")
    public record Requested(@AggregateId String name) {}

    private final CountDownLatch filled = new CountDownLatch(1);

    @Inject
    Event<Requested> requested;

    void start(@Observes Startup event, WarmUp self) throws InterruptedException {
        self.request();
        filled.await();
    }

    @Transactional
    public void request() {
        requested.fire(new Requested("prices"));
    }

    @Incoming("caches")
    public void fill(Requested event) {
        filled.countDown();
    }
}
