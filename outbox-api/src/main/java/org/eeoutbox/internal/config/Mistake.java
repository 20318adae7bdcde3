package org.eeoutbox.internal.config;

import java.util.Collection;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.log.Log;

/**
 * A setting or declaration that probably sends events astray. Its message also says how to declare that it is meant.
 *
 * @param problem whole sentences that say what is wrong, and what follows from it
 * @param fix a whole sentence that says how to correct it
 * @param ifMeant completes "If it is meant, ...", without a full stop
 */
public record Mistake(String problem, String fix, String ifMeant) {

    /**
     * Refuses mistakes.
     *
     * @param mistakes those that one check has found; usually none
     * @throws OutboxConfigurationException with all of them
     */
    public static void refuse(Collection<Mistake> mistakes) {
        Problems refused = new Problems();
        mistakes.forEach(mistake -> refused.add(mistake.message()));
        refused.throwIfAny();
    }

    /**
     * Describes the mistake.
     *
     * @return the problem and both ways out, on one line
     */
    public String message() {
        return Log.oneLine(problem + " " + fix + " If it is meant, " + ifMeant + ".");
    }
}
