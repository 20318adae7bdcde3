package org.eeoutbox.relay.delivery.schedule;

import java.util.function.BooleanSupplier;
import org.eeoutbox.relay.consumer.Call;

/** Lets the scheduler time a job's calls, and refuse one. A job asks it before and after each call, on its own thread. */
public interface CallSupervision {

    /** Grants every call, and has no timeout. */
    CallSupervision NONE = new CallSupervision() {
        @Override
        public Admission begin(Call call, CallTerms terms) {
            return Admission.GRANTED;
        }

        @Override
        public void defer(BooleanSupplier until) {}

        @Override
        public boolean end() {
            return true;
        }
    };

    /** Whether the event is still this run's to call. */
    enum Admission {
        GRANTED,
        /** The job was cancelled, its batch is overdue, or the application is stopping. */
        CANCELLED,
        /** The same call has timed out on another thread, and has not returned within a second. */
        STILL_RUNNING,
        /** The same call is still running in a batch that was aborted, but has not timed out. */
        STILL_IN_BATCH,
        /** The same call was {@linkplain CallTerms#isLeftBehind left behind}, and has neither returned nor ignored an interrupt. */
        STILL_BEHIND
    }

    /** If the call is granted, {@link #end} must follow. */
    Admission begin(Call call, CallTerms terms);

    /**
     * If the job has to run again after this run, it first waits until the condition holds.
     * Meanwhile it takes no thread, but counts against its source's capacity, so that no further jobs pile up. The condition runs
     * under the scheduler's lock.
     */
    void defer(BooleanSupplier until);

    /**
     * The job's event has been parked for a consumer. If a call of that consumer was left behind, it is interrupted once the copy is no
     * longer as it was parked. Without this, it is interrupted when the job finishes. The condition may block.
     */
    default void parked(String consumer, BooleanSupplier copyIsUnchanged) {}

    /** Returns false if the job was taken from this thread during the call. The job must then change nothing more. */
    boolean end();

    /** The same watch, which also withdraws each call for which a condition no longer holds. */
    default CallSupervision onlyWhile(BooleanSupplier condition) {
        CallSupervision supervision = this;
        return new CallSupervision() {
            @Override
            public Admission begin(Call call, CallTerms terms) {
                return condition.getAsBoolean() ? supervision.begin(call, terms) : Admission.CANCELLED;
            }

            @Override
            public void defer(BooleanSupplier until) {
                supervision.defer(until);
            }

            @Override
            public void parked(String consumer, BooleanSupplier copyIsUnchanged) {
                supervision.parked(consumer, copyIsUnchanged);
            }

            @Override
            public boolean end() {
                return supervision.end();
            }
        };
    }
}
