package org.eeoutbox.jpa.capture;

import java.util.regex.Pattern;
import org.eeoutbox.internal.consumer.CurrentDelivery;
import org.eeoutbox.internal.log.Log;
import org.jspecify.annotations.NullMarked;

/** Says how the code on this thread can get the transaction that it lacks. */
@NullMarked
final class MissingTransaction {

    /** The classes that run a submitted task, in the JDK and on Open Liberty. */
    private static final Pattern TASK =
            Pattern.compile("[.](FutureTask|ForkJoinTask|CompletableFuture[$]Async|PolicyTaskFuture)");

    private MissingTransaction() {}

    static String advice() {
        if (CurrentDelivery.hasFallback()) {
            return "A @Fallback runs after its consumer's transaction has ended, and @Transactional has no effect on a"
                    + " fallback method. Call a @Transactional method of another bean, and do it there.";
        }
        if (!CurrentDelivery.exists() && runsATask()) {
            return "This is the thread '" + Log.oneLine(Thread.currentThread().getName()) + "' of an executor, and a"
                    + " task does not join the transaction that submits it. Do this before you submit the task, or let"
                    + " the task call a bean's @Transactional method.";
        }
        return "Call from a method marked @Transactional, or from an EJB.";
    }

    private static boolean runsATask() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(
                        frame -> TASK.matcher(frame.getClassName()).find()));
    }
}
