package org.eeoutbox.testing.internal;

import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.internal.log.Log;
import org.jspecify.annotations.Nullable;

/** Logs each database of the tests once, although every test starts the application again. */
final class SetupLog {
    private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

    private SetupLog() {}

    static void database(@Nullable ServerLogin server) {
        String database = server == null
                ? "H2, unless 'outbox.testing.database.url' or @OutboxTest(database = ...) names a server"
                : server.toString();
        if (LOGGED.add(database)) {
            Log.named("org.eeoutbox.testing").log(Level.INFO, "OUTBOX-117 Tests run on " + database + ".");
        }
    }
}
