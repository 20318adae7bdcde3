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

    /** Whether a run may begin a call, or why not. */
    enum Admission {
        GRANTED,
        /** The job was cancelled, its batch has outlasted {@code slow-after}, or the application is stopping. */
        CANCELLED,
        /** An earlier call of this method with this event has timed out on another thread, and has ignored its interrupt. */
        STILL_RUNNING,
        /** An earlier call of this method with this event is still running in an aborted batch, and has not timed out. */
        STILL_IN_BATCH,
        /**
         * An earlier call of this method with this event was {@linkplain CallTerms#isLeftBehind left behind}, and is running but
         * not stuck.
         */
        STILL_BEHIND
    }

    /** Asks to begin a call, and starts timing it. If the call is granted, {@link #end} must follow. */
    Admission begin(Call call, CallTerms terms);

    /**
     * If the job has to run again after this run, it first waits until the condition holds.
     * Meanwhile it takes no thread, but counts against its source's capacity, so that no further jobs pile up. The condition runs
     * under the scheduler's lock.
     */
    void defer(BooleanSupplier until);

    /**
     * Reports that the job's event has been parked for a consumer. A call of that consumer that is still running may then outlive
     * the job, and is interrupted only once the copy is changed or removed. The condition may block.
     */
    default void parked(String consumer, BooleanSupplier copyIsUnchanged) {}

    /** Lets the run wait for its turn, and the next one start early. */
    default Preparation preparation() {
        return Preparation.NONE;
    }

    /** Stops timing a call. Returns false if the run was abandoned or cancelled meanwhile, in which case it must change nothing more. */
    boolean end();

    /** Returns a supervision that also refuses each call as cancelled unless {@code condition} holds. */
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
            public Preparation preparation() {
                return supervision.preparation();
            }

            @Override
            public boolean end() {
                return supervision.end();
            }
        };
    }
}
