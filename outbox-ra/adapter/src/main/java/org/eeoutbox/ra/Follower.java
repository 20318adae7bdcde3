package org.eeoutbox.ra;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.resource.spi.work.Work;
import jakarta.resource.spi.work.WorkManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.eeoutbox.ra.LogCheck.Streaming;
import org.eeoutbox.ra.pgoutput.MalformedMessageException;

/**
 * Follows the log for one message-driven bean until it is stopped: prepares, streams, and begins anew after whatever
 * went wrong. Two threads of the container: one reads and hands over, one checks from the side and tells how it stands.
 */
final class Follower {

    private static final Logger LOGGER = System.getLogger("org.eeoutbox.ra");
    private static final String UNDEFINED = "42704";
    private static final long FIRST_PAUSE_MILLIS = 200;
    private static final long LONGEST_PAUSE_MILLIS = 5_000;
    private static final int MOST_FAILED_LOOKS = 3;

    private final LogSettings settings;
    private final LogSource source;
    private final Endpoint batches;
    private final Endpoint states;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile Streaming streaming;
    private volatile String lastTrouble = "";
    private volatile boolean replaced;
    private String lastEntry;
    /** Whether events may be missing from the log since the bean was told last. */
    private boolean gap;

    /** Who may still write something that the log leaves out: the gap is told again when they have ended; or 0. */
    private volatile long writers;

    private long pauseMillis = FIRST_PAUSE_MILLIS;

    /** What was wrong at the last look from the side. */
    private String standstill = "";

    Follower(LogSettings settings, MessageEndpointFactory factory, TransactionSynchronizationRegistry transactions) {
        this.settings = settings;
        this.source = new LogSource(settings);
        this.batches = new Endpoint(factory, transactions);
        this.states = new Endpoint(factory, transactions);
    }

    void start(WorkManager threads) throws ResourceException {
        threads.scheduleWork(new Duty(this::follow));
        threads.scheduleWork(new Duty(this::check));
    }

    void stop() {
        stopped.countDown();
        source.abort();
        Streaming current = streaming;
        if (current != null) {
            current.log().abort();
        }
    }

    private boolean isStopped() {
        return stopped.getCount() == 0;
    }

    /** Ends early when stopped, and when interrupted: a bean may have left that behind, and that stops nobody. */
    private boolean pause(long millis) {
        try {
            return stopped.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            return isStopped();
        }
    }

    private void follow() {
        try (batches) {
            while (!isStopped()) {
                boolean knewOfGap = gap;
                replaced = false;
                attempt();
                // Who knows of a gap goes on at once: another node would follow the slot and not tell of it.
                boolean hurries = replaced || gap && !knewOfGap;
                if (!isStopped() && !hurries) {
                    pause(pauseMillis);
                    pauseMillis = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
                }
            }
            tell(batches, LogState.of(LogState.Phase.STOPPED, ""));
        }
    }

    private void attempt() {
        try {
            batches.open();
            LogSource.Found found = prepare();
            if (found.slot().busy()) {
                standBy();
                return;
            }
            boolean same = lastEntry == null ? found.slot().passed() : lastEntry.equals(found.entry());
            gap |= found.slot().fresh() || !same;
            if (!same && !found.slot().fresh()) {
                writers = found.writers();
            }
            lastEntry = found.entry();
            stream(found);
        } catch (LogTroubleException | MalformedMessageException e) {
            broken(e.getMessage());
        } catch (SQLException e) {
            // It may be its connection that does not answer.
            source.close();
            if (LogSource.isInUse(e)) {
                standBy();
            } else {
                String state = e.getSQLState() == null ? "" : " (SQLState " + e.getSQLState() + ")";
                broken("Database error: " + e.getMessage() + state + ", with " + settings);
            }
        } catch (ResourceException e) {
            trouble("The message-driven bean cannot be reached: " + e);
        } catch (RuntimeException | Error e) {
            // Also when the memory did not suffice for a row: nobody else would tell that the log is not followed.
            broken("Unexpected error: " + e);
        } finally {
            source.close();
        }
    }

    private LogSource.Found prepare() throws SQLException, LogTroubleException {
        try {
            return source.prepare();
        } catch (LogTroubleException e) {
            // It may be mended by hand, with a new slot.
            gap = true;
            throw e;
        }
    }

    private void stream(LogSource.Found found) throws SQLException, MalformedMessageException, LogTroubleException {
        source.close();
        try (LogStream log = LogStream.open(settings, found.table())) {
            streaming = new Streaming(log, found);
            if (isStopped()) {
                return;
            }
            // Before the first batch, and after the stream has begun: what is committed from here on comes by the log.
            if (!tell(batches, LogState.live(gap))) {
                return;
            }
            gap = false;
            if (!lastTrouble.isEmpty()) {
                LOGGER.log(Level.INFO, "OUTBOX-366 This node is following logical replication again.");
            }
            lastTrouble = "";
            log.follow(this::deliver);
        } catch (LogTroubleException | MalformedMessageException e) {
            // The slot would give the same again, for ever, as of the time when it was written.
            renew();
            throw e;
        } catch (SQLException e) {
            if (isStopped() || replaced) {
                return;
            }
            if (UNDEFINED.equals(e.getSQLState())) {
                renew();
            }
            throw e;
        } finally {
            synchronized (states) {
                streaming = null;
            }
        }
        throw new LogTroubleException("The server has ended the stream.");
    }

    private void renew() throws SQLException, LogTroubleException {
        gap = true;
        source.renew();
    }

    /** Returns when the bean has taken it, or nobody wants it any more. */
    private void deliver(OutboxBatch batch) {
        long wait = FIRST_PAUSE_MILLIS;
        while (!isStopped()) {
            try {
                batches.deliver(batch);
                pauseMillis = FIRST_PAUSE_MILLIS;
                return;
            } catch (Exception e) {
                trouble("The message-driven bean failed; the batch will be redelivered: " + e);
            } finally {
                // The next call is not to find what this one has left.
                Thread.interrupted();
            }
            pause(wait);
            wait = Math.min(2 * wait, LONGEST_PAUSE_MILLIS);
        }
        throw new CancellationException("The adapter is stopping.");
    }

    private void standBy() {
        String message = "Another session is using slot '" + settings.slot() + "'; this node is on standby.";
        once(
                Level.INFO,
                "OUTBOX-402 " + message
                        + " If that is another application, give each a slot of its own (outbox.cdc.slot).");
        tell(batches, source.standing(LogState.Phase.STANDBY, message));
    }

    private void broken(String message) {
        if (!isStopped()) {
            trouble("Logical replication is unavailable; falling back to polling. " + message);
            // The numbers may be long in coming.
            tell(batches, LogState.of(LogState.Phase.BROKEN, message));
            tell(batches, source.standing(LogState.Phase.BROKEN, message));
        }
    }

    private void trouble(String message) {
        once(Level.WARNING, "OUTBOX-401 " + message);
    }

    /** Once for each kind of trouble, however often it is met. */
    private void once(Level level, String text) {
        if (!text.equals(lastTrouble)) {
            lastTrouble = text;
            LOGGER.log(level, text);
        }
    }

    private boolean tell(Endpoint endpoint, LogState state) {
        try {
            endpoint.tell(state);
            return true;
        } catch (Exception | Error e) {
            if (!isStopped()) {
                trouble("The message-driven bean cannot be reached: " + e);
            }
            return false;
        }
    }

    private void check() {
        long sinceLook = 0;
        int failed = 0;
        try (states;
                LogCheck check = new LogCheck(source, settings)) {
            while (!pause(1_000)) {
                sinceLook += 1_000;
                Streaming current = streaming;
                if (current == null) {
                    continue;
                }
                try {
                    current.log().keepAlive();
                    // A server that shuts down waits until the batch is taken, and the bean may wait for the server. It
                    // refuses to be looked at, and is let go.
                    if (sinceLook >= settings.checkInterval().toMillis()
                            || current.log().handoverMillis() >= 1_000) {
                        sinceLook = 0;
                        look(check, current);
                        failed = 0;
                    }
                } catch (SQLException | RuntimeException | Error e) {
                    // The reader of the stream will meet it too, or stands before a dead connection without an error.
                    LOGGER.log(Level.DEBUG, "The replication slot could not be checked.", e);
                    if (++failed == MOST_FAILED_LOOKS) {
                        failed = 0;
                        current.log().abort();
                    }
                }
            }
        }
    }

    private void look(LogCheck check, Streaming current) throws SQLException {
        Optional<LogState> state = check.look(current, writers);
        if (state.isEmpty()) {
            replaced = true;
            current.log().abort();
            return;
        }
        String message = state.get().message();
        if (!message.isEmpty() && !message.equals(standstill)) {
            LOGGER.log(Level.WARNING, "OUTBOX-401 " + message);
        }
        standstill = message;
        // Not after the other thread has told that the stream is broken.
        synchronized (states) {
            if (streaming == current && tell(states, state.get()) && state.get().gap()) {
                writers = 0;
            }
        }
    }

    /** What a thread of the container does until the follower stops. */
    private final class Duty implements Work {

        private final Runnable task;

        Duty(Runnable task) {
            this.task = task;
        }

        @Override
        public void run() {
            while (!isStopped()) {
                try {
                    task.run();
                } catch (RuntimeException | Error e) {
                    // Not even this could be told, such as for want of memory. There may be some again.
                    pause(LONGEST_PAUSE_MILLIS);
                }
            }
        }

        @Override
        public void release() {
            Follower.this.stop();
        }
    }
}
