package org.eeoutbox.tests.serverdefaults.habits;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** Sets the clock back during the start, as NTP may after a boot, and then waits for a consumer. */
@ApplicationScoped
public class CorrectedClock {

    private static final CountDownLatch CONSUMED = new CountDownLatch(1);

    void start(@Observes Startup event, Desk.Service service) throws IOException, InterruptedException {
        Files.writeString(Path.of(System.getenv("FAKETIME_TIMESTAMP_FILE")), "-3600");
        service.open("first");
        CONSUMED.await();
    }

    @Incoming("tickets")
    @Idempotent("start")
    public void consume(Desk.Changed event) {
        CONSUMED.countDown();
    }
}
