package org.eeoutbox.jms;

import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.eeoutbox.internal.host.Threads;
import org.jspecify.annotations.Nullable;

/** Creates and stops the connector's threads. */
final class ServerThreads {

    static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private ServerThreads() {}

    /** Managed threads with the caller's context; daemon threads outside a server. */
    static ThreadFactory factory() {
        try {
            return InitialContext.doLookup("java:comp/DefaultManagedThreadFactory");
        } catch (NamingException noServer) {
            return task -> Threads.daemon(JmsConnector.NAME, task);
        }
    }

    /** Lets a thread that was asked to stop finish its transaction, and then interrupts it. */
    static void join(@Nullable Thread thread) {
        if (thread != null) {
            Threads.join(thread, STOP_TIMEOUT.toNanos());
            thread.interrupt();
        }
    }
}
