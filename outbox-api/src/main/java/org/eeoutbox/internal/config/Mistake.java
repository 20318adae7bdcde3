package org.eeoutbox.internal.config;

import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.List;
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
 */
public record Mistake(String problem, String fix, String ifMeant) {

    /**
     * Refuses mistakes, or logs one warning for each.
     *
     * @param mistakes those that one check has found; usually none
     * @param config the application's configuration
     * @throws OutboxConfigurationException with all of them, if the application's set of defaults refuses mistakes
     */
    public static void report(Collection<Mistake> mistakes, Config config) {
        List<String> messages =
                mistakes.stream().map(Mistake::message).distinct().toList();
        if (!messages.isEmpty() && DefaultSet.of(config).refusesMistakes()) {
            throw new OutboxConfigurationException(String.join("\n", messages));
        }
        for (String message : messages) {
            Log.named("org.eeoutbox.config").log(Level.WARNING, "OUTBOX-115 " + message);
        }
    }

    private String message() {
        return Log.oneLine(problem + " " + fix + " If it is meant, " + ifMeant + ".");
    }
}
