package org.eeoutbox.relay.ejb;

import jakarta.enterprise.concurrent.ContextService;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.ObjectName;
import org.eeoutbox.internal.host.Threads;
import org.eeoutbox.relay.node.Host;

/**
 * Threads of the container. Open Liberty keeps a connection for as long as the context in which it was taken lasts, even
 * if it was closed, and a thread's own context lasts as long as the thread. So each part of the work has one for itself.
 */
final class ManagedThreads implements Host {

    private final DroppedThreads threads;
    private final ContextService contexts;
    private volatile boolean stopping;

    ManagedThreads(DroppedThreads threads, ContextService contexts) {
        this.threads = threads;
        this.contexts = contexts;
    }

    /** A stopping server may supply no thread. A worker gets the application's context from its {@link #parts} anyway. */
    @Override
    public Thread newThread(Runnable worker) {
        return stopping ? Threads.daemon("outbox-stop", worker) : threads.newThread(worker, false);
    }

    @Override
    public void stopping() {
        stopping = true;
    }

    @Override
    public ThreadFactory retrying() {
        return work -> threads.newThread(work, true);
    }

    @Override
    public void replaceDroppedThreads() {
        threads.check();
    }

    @Override
    public boolean withholdsThreads() {
        return threads.areWithheld();
    }

    /** Each worker gets a context of its own, since Payara notes in it what its thread uses. */
    @Override
    public Executor parts() {
        Executor context = contexts.currentContextExecutor();
        return work -> new Part(work).runIn(context);
    }

    /** Of the supported servers only WildFly stops its timers. It publishes its state even without the JMX subsystem. */
    @Override
    public boolean isSuspended() {
        try {
            Object state = ManagementFactory.getPlatformMBeanServer()
                    .getAttribute(new ObjectName("jboss.root:type=state"), "RunningState");
            return String.valueOf(state).toLowerCase(Locale.ROOT).contains("suspend");
        } catch (JMException | JMRuntimeException | SecurityException anotherServer) {
            return false;
        }
    }

    private static final class Part implements Runnable {

        private final Runnable work;
        private boolean begun;
        private boolean ended;

        Part(Runnable work) {
            this.work = work;
        }

        @Override
        public void run() {
            begun = true;
            work.run();
            ended = true;
        }

        /** A container has its own troubles when a context begins or ends, which must not end the worker. */
        void runIn(Executor context) {
            try {
                context.execute(this);
            } catch (RuntimeException | LinkageError e) {
                if (!begun) {
                    // An application that is being stopped may get no context any more, and has events to settle.
                    work.run();
                } else if (!ended) {
                    throw e;
                }
            }
        }
    }
}
