package org.eeoutbox.relay;

import java.time.Duration;
import org.eeoutbox.internal.host.Threads;
import org.jspecify.annotations.NullMarked;

/** Runs a node's last write. An unavailable database must not delay the stop, and a stopping server may supply no thread. */
@NullMarked
public final class StopTask {

    private static final Duration WAIT = Duration.ofSeconds(2);

    private StopTask() {}

    /** Runs work on a thread of its own, and interrupts it after two seconds. */
    public static void run(Runnable work) {
        run(work, WAIT);
    }

    /** Runs work on a thread of its own, and interrupts it after a timeout. */
    public static void run(Runnable work, Duration timeout) {
        Thread thread = Threads.daemon("outbox-stop", work);
        thread.start();
        Threads.await(() -> thread.join(Math.max(1, timeout.toMillis())));
        thread.interrupt();
    }
}
