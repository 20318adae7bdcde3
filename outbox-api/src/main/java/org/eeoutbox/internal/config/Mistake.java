package org.eeoutbox.internal.config;

import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.LinkedHashSet;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.log.Log;

/**
 * A setting or declaration that probably sends events astray, but on which a released program may rely. The application's
 * {@link DefaultSet} decides whether it fails the deployment or is logged.
 *
 * @param problem whole sentences that say what is wrong, and what follows from it
 * @param fix a whole sentence that says how to correct it
 * @param ifMeant completes "If it is meant, ...", without a full stop
 * @param refusedFrom the first set of defaults that refuses it
 */
public record Mistake(String problem, String fix, String ifMeant, int refusedFrom) {

    /**
     * Describes a mistake that release 10 has reported, and that set 4 therefore refuses.
     *
     * @param problem what is wrong
     * @param fix how to correct it
     * @param ifMeant how to say that it is meant
     */
    public Mistake(String problem, String fix, String ifMeant) {
        this(problem, fix, ifMeant, 4);
    }

    /**
     * Refuses mistakes, or logs one warning for each.
     *
     * @param mistakes those that one check has found; usually none
     * @param config the application's configuration
     * @throws OutboxConfigurationException with all of those that the application's set of defaults refuses
     */
    public static void report(Collection<Mistake> mistakes, Config config) {
        Problems refused = new Problems();
        for (Mistake mistake : new LinkedHashSet<>(mistakes)) {
            if (DefaultSet.of(config).refuses(mistake)) {
                refused.add(mistake.message());
            } else {
                Log.named("org.eeoutbox.config").log(Level.WARNING, "OUTBOX-115 " + mistake.message());
            }
        }
        refused.throwIfAny();
    }

    private String message() {
        return Log.oneLine(problem + " " + fix + " If it is meant, " + ifMeant + ".");
    }
}
