package org.eeoutbox.examples.recipes;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** Two callers on the test kit's database, of which the second arrives while the first one's transaction is open. */
final class Race {

    private static final String WAITING = "SELECT 1 FROM information_schema.sessions"
            + " WHERE session_id <> SESSION_ID() AND LOWER(executing_statement) LIKE '%outbox_inbox%'";

    private Race() {}

    /** Ends the first caller's transaction once the second waits in the database, and returns the second's result. */
    static <T> T run(DataSource database, Consumer<Runnable> transaction, Runnable first, Callable<T> second)
            throws Exception {
        FutureTask<T> other = new FutureTask<>(second);
        transaction.accept(() -> {
            first.run();
            new Thread(other).start();
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> other.isDone() || !Rows.of(database, WAITING).isEmpty());
        });
        return other.get(1, MINUTES);
    }
}
