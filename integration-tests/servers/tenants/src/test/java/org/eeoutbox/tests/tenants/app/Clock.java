package org.eeoutbox.tests.tenants.app;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.ejb.Timeout;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerConfig;
import jakarta.ejb.TimerService;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.concurrent.CompletableFuture;

/** Runs a job of {@link Timers} in an EJB timer's default transaction. */
@Stateless
public class Clock {
    @Resource
    TimerService timers;

    @Resource
    TransactionSynchronizationRegistry registry;

    @Inject
    Timers.Jobs jobs;

    public void start(String job) {
        timers.createSingleActionTimer(1, new TimerConfig(job, false));
    }

    /** A server repeats a timeout that has rolled back. */
    @Timeout
    public void run(Timer timer) {
        String job = (String) timer.getInfo();
        CompletableFuture<String> result = Timers.RESULTS.get(job);
        if (result.isDone()) {
            return;
        }
        StringBuilder errors = new StringBuilder();
        registry.registerInterposedSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {}

            @Override
            public void afterCompletion(int status) {
                result.complete((status == Status.STATUS_COMMITTED ? "committed" : "rolled back") + errors);
            }
        });
        try {
            String[] parts = job.split(" ", -1);
            jobs.run(parts[0], Long.parseLong(parts[1]));
        } catch (RuntimeException e) {
            // As timers do, so that one tenant's failure leaves the others' work alone.
            errors.append(": ").append(e);
        }
    }
}
