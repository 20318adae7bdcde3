package org.eeoutbox.tests.serverdefaults.habits;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import java.util.concurrent.CountDownLatch;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** Blocks threads of the server's executor until a reminder is delivered. */
@ApplicationScoped
@Path("desk/overload")
public class Overload {

    private final CountDownLatch reminded = new CountDownLatch(1);

    @Resource
    ManagedExecutorService executor;

    @POST
    public void block(@QueryParam("threads") int threads) {
        for (int i = 0; i < threads; i++) {
            var _ = executor.submit(() -> {
                reminded.await();
                return null;
            });
        }
    }

    @Incoming("tickets")
    @Idempotent("overload")
    public void release(Desk.Reminder reminder) {
        reminded.countDown();
    }
}
