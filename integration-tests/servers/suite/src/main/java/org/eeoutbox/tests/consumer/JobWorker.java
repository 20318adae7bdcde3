package org.eeoutbox.tests.consumer;

import jakarta.ejb.Stateless;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.sql.SQLException;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxStoreException;
import org.jspecify.annotations.NullMarked;

/** An EJB that consumes locally, fires a further event, and fails on demand. */
@NullMarked
@Stateless
public class JobWorker {

    @Inject
    Calls calls;

    @Inject
    Event<Jobs.Done> done;

    @Incoming("jobs")
    @Idempotent("worker")
    public void on(Jobs.Started job) throws Exception {
        done.fire(new Jobs.Done(job.id(), job.mode()));
        int attempt = calls.add("attempts" + job.id(), job.mode());
        if (job.mode().equals("poison") || (job.mode().equals("flaky") && attempt < 3)) {
            throw new IllegalStateException("cannot work");
        }
        if (job.mode().equals("outage") && attempt < 5) {
            throw new OutboxStoreException("connection lost");
        }
        if (job.mode().equals("second database") && attempt < 5) {
            throw new SQLException("connection lost", "08006");
        }
    }
}
