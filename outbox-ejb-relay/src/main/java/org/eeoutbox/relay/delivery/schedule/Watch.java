package org.eeoutbox.relay.delivery.schedule;

import java.util.function.BooleanSupplier;
import org.eeoutbox.relay.consumer.Call;

/** Lets the scheduler time a job's calls, and refuse one. A job asks it before and after each call, on its own thread. */
public interface Watch {

    /** Grants every call, and has no timeout. */
    Watch NONE = new Watch() {
        @Override
        public Admission begin(Call call) {
            return Admission.GRANTED;
        }

        @Override
        public boolean end() {
            return true;
        }
    };

    /** Whether a call may begin. */
    enum Admission {
        GRANTED,
        /** The job was cancelled, its batch is overdue, or the application is stopping. */
        WITHDRAWN,
        /** The same call has timed out on another thread, and has not returned. */
        STILL_RUNNING,
        /** The same call is still running in a batch that was aborted, but has not timed out. */
        STILL_IN_BATCH
    }

    /** If the call is granted, {@link #end} must follow. */
    Admission begin(Call call);

    /** Returns false if the job was taken from this thread during the call. The job must then change nothing more. */
    boolean end();

    /** The same watch, which also withdraws each call for which a condition no longer holds. */
    default Watch onlyWhile(BooleanSupplier condition) {
        Watch watch = this;
        return new Watch() {
            @Override
            public Admission begin(Call call) {
                return condition.getAsBoolean() ? watch.begin(call) : Admission.WITHDRAWN;
            }

            @Override
            public boolean end() {
                return watch.end();
            }
        };
    }
}
