package org.eeoutbox.testing.internal;

import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.internal.log.Log;
import org.jspecify.annotations.Nullable;

/** Logs each fact about the tests' set-up once, although every test starts the application again. */
public final class SetupLog {
    private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

    private SetupLog() {}

    static void database(@Nullable ServerLogin server) {
        String database = server == null
                ? "H2, unless 'outbox.testing.database.url' or @OutboxTest(database = ...) names a server"
                : server.toString();
        once(Level.INFO, "OUTBOX-117 Tests run on " + database + ".");
    }

    private static void once(Level level, String message) {
        if (LOGGED.add(message)) {
            Log.named("org.eeoutbox.testing").log(level, message);
        }
    }
}
