package eeoutbox.mutate;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * How some tests have ended.
 *
 * @param test the test that failed, or null if none did or their class failed as a whole
 * @param reached whether the mutated line was executed; assumed for a JVM that was lost
 */
record TestReply(Ending ending, @Nullable String test, String cause, boolean reached) implements Serializable {

    enum Ending {
        PASSED,
        FAILED,
        /** A test gave up waiting for something. */
        WAIT_EXPIRED,
        HUNG,
        JVM_ENDED,
        /** The mutant could not be put in. */
        ERROR
    }

    boolean passed() {
        return ending == Ending.PASSED;
    }

    boolean lostJvm() {
        return ending == Ending.HUNG || ending == Ending.JVM_ENDED;
    }
}
