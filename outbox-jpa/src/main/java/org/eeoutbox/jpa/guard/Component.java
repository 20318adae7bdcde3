package org.eeoutbox.jpa.guard;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.internal.log.Log;

/**
 * A part of the platform on which {@linkplain Guard guards} rely. Servers hide their classes from applications, so each part is
 * checked through one of its own objects, as soon as the start has one. Thread-safe.
 */
public enum Component {
    APPLICATION,
    CDI,
    DATA_SOURCE,
    TRANSACTIONS,
    PROVIDER,
    SMALLRYE_KAFKA;

    private static final System.Logger LOG = Log.named("org.eeoutbox.guard");
    private static final Set<Guard> CHECKED = ConcurrentHashMap.newKeySet();

    /** Warns of each of this part's guards that applies here and lacks a name. Each guard is checked once. */
    public void check(Class<?> ofComponent) {
        check(new VisibleClasses(ofComponent, Component.class.getClassLoader()), CHECKED, LOG);
    }

    void check(VisibleClasses classes, Set<Guard> checked, System.Logger log) {
        for (Guard guard : Guard.values()) {
            if (guard.component != this || !guard.condition.holds(classes) || !checked.add(guard)) {
                continue;
            }
            List<String> missing = classes.missing(guard.names);
            if (missing.isEmpty()) {
                log.log(Level.DEBUG, "The guard " + guard + " has found its names.");
            } else {
                log.log(
                        Level.WARNING,
                        "OUTBOX-174 The guard " + guard + " does not work with this version of the server or library,"
                                + " which lacks " + String.join(", ", missing) + ". " + guard.advice
                                + " docs/reference/guards.md lists the versions with which it works.");
            }
        }
    }
}
