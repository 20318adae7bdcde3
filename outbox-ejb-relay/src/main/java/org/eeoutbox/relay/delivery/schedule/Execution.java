package org.eeoutbox.relay.delivery.schedule;

import java.util.function.BooleanSupplier;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.delivery.schedule.PoolReserve.Room;

/** Runs a task, and keeps its run up to date with its calls. Confined to the run's thread. */
final class Execution implements Runnable, Watch {

    private static final int MAX_COUNTS = 3;

    private final Scheduler scheduler;
    private final CallLimit limit;
    private final Run run;
    /** Stays if the task throws, which is a defect or a lack of memory. */
    private Job.Next next = Job.Next.AGAIN_SOON;

    /** Whether the last call that had no room may have some now. Runs under the scheduler's lock. */
    private BooleanSupplier mayHaveRoom = () -> false;

    Execution(Scheduler scheduler, CallLimit limit, Run run) {
        this.scheduler = scheduler;
        this.limit = limit;
        this.run = run;
    }

    @Override
    public void run() {
        next = run.task().run(this);
    }

    Job.Next next() {
        return next;
    }

    @Override
    public Admission begin(Call call, CallTerms terms) {
        Admission admission = scheduler.admit(run, call, terms);
        if (admission != Admission.NO_ROOM) {
            return admission;
        }
        mayHaveRoom = () -> scheduler.room(call, terms) != Room.NONE;
        // Other calls may use up the connections that a count has found.
        for (int i = 0; i < MAX_COUNTS && admission == Admission.NO_ROOM && mayHaveRoom.getAsBoolean(); i++) {
            limit.countConnections();
            admission = scheduler.admit(run, call, terms);
        }
        return admission;
    }

    @Override
    public void defer(BooleanSupplier until) {
        BooleanSupplier room = mayHaveRoom;
        BooleanSupplier earlier = run.deferredUntil;
        run.deferredUntil =
                () -> until.getAsBoolean() || room.getAsBoolean() || (earlier != null && earlier.getAsBoolean());
    }

    @Override
    public void parked(String consumer, BooleanSupplier copyIsUnchanged) {
        scheduler.watchCopy(run.job, consumer, copyIsUnchanged);
    }

    @Override
    public boolean end() {
        boolean stillOurs = scheduler.endCall(run);
        Thread.interrupted();
        return stillOurs;
    }
}
