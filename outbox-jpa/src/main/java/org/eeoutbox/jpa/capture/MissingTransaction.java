package org.eeoutbox.jpa.capture;

import org.eeoutbox.internal.consumer.CurrentDelivery;
import org.jspecify.annotations.NullMarked;

/** Says how the code on this thread can get the transaction that it lacks. */
@NullMarked
final class MissingTransaction {

    private MissingTransaction() {}

    static String advice() {
        if (CurrentDelivery.hasFallback()) {
            return "A @Fallback runs after its consumer's transaction has ended, and @Transactional has no effect on a"
                    + " fallback method. Call a @Transactional method of another bean, and do it there.";
        }
        return "Call from a method marked @Transactional, or from an EJB.";
    }
}
