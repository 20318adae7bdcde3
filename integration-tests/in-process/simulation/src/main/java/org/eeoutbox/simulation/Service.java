package org.eeoutbox.simulation;

import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import org.eeoutbox.simulation.oracle.Consumer;
import org.eeoutbox.simulation.oracle.Event;
import org.eeoutbox.simulation.oracle.History;
import org.eeoutbox.simulation.oracle.Step;
import org.jspecify.annotations.Nullable;

/** The remote service that consumers call, which can be down for one of them. One thread changes it, and any may call it. */
final class Service {

    /** What a call meets during an outage. */
    enum Symptom {
        FAILS(0),
        HANGS(700),
        /** Longer than a timeout and the second that an interrupted call gets to return. */
        IGNORES_INTERRUPT(1_500),
        /** The only one whose calls succeed. */
        SLOW(250),
        FAILS_SLOWLY(700);

        private final Duration length;

        Symptom(int millis) {
            length = Duration.ofMillis(millis);
        }

        boolean hangs() {
            return this == HANGS || this == IGNORES_INTERRUPT;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** The tenant is empty if all are affected. */
    record Outage(Consumer consumer, String tenant, Symptom symptom) {

        boolean affects(Consumer called, Event event) {
            return called == consumer && (tenant.isEmpty() || tenant.equals(event.tenant()));
        }
    }

    private record Down(Outage outage, Step step) {}

    private static final long LOOK_NANOS = 20_000_000;

    private final History history;
    private volatile @Nullable Down down;
    private volatile boolean endless;

    Service(History history) {
        this.history = history;
    }

    /** Null while it works. */
    @Nullable
    Outage outage() {
        Down now = down;
        return now == null ? null : now.outage();
    }

    void goDown(Outage outage) {
        Step step = history.step(Step.Kind.SERVICE_DOWN)
                .consumer(outage.consumer())
                .note((outage.tenant() + " (" + outage.symptom() + ")").strip());
        down = new Down(outage, step.begin());
    }

    /** A hanging call otherwise fails after a while, since an operation may be waiting for its locks. */
    void hangUntilRecovery() {
        endless = true;
    }

    void recover() {
        Down was = down;
        down = null;
        endless = false;
        if (was != null) {
            was.step().end(Step.Result.OK);
        }
    }

    /** Takes as long as the service does, and returns whether it has answered. */
    boolean call(Consumer consumer, Event event) throws InterruptedException {
        Down met = down;
        if (met == null || !met.outage().affects(consumer, event)) {
            return true;
        }
        Symptom symptom = met.outage().symptom();
        long end = System.nanoTime() + symptom.length.toNanos();
        while (met.step().isOpen() && (end - System.nanoTime() > 0 || (endless && symptom.hangs()))) {
            LockSupport.parkNanos(LOOK_NANOS);
            if (Thread.interrupted() && symptom != Symptom.IGNORES_INTERRUPT) {
                throw new InterruptedException();
            }
        }
        return symptom == Symptom.SLOW;
    }
}
