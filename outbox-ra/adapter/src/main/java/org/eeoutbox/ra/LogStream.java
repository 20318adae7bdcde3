package org.eeoutbox.ra;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.eeoutbox.ra.pgoutput.MalformedMessageException;
import org.eeoutbox.ra.pgoutput.Message;
import org.eeoutbox.ra.pgoutput.PgOutput;
import org.postgresql.Driver;
import org.postgresql.PGConnection;
import org.postgresql.PGProperty;

/**
 * The log of committed events. Read by one thread; {@link #keepAlive} and {@link #abort} are for another one. Memory is
 * bounded: a batch ends after so many events or bytes, and nothing is read while one is handed over.
 */
final class LogStream implements AutoCloseable {

    private static final int BATCH_EVENTS = 1_000;
    private static final long BATCH_BYTES = 8L << 20;

    /**
     * How long the server waits for a word of this client, before it gives the slot to another node. After half of it the
     * server asks, which is also what moves an idle slot past the traffic of other tables.
     */
    private static final String SENDER_TIMEOUT = "-c wal_sender_timeout=20s";

    /** How long an answer may take, in seconds: more than a slot may wait for the transactions that are writing. */
    private static final String ANSWER_TIMEOUT = "30";

    /** A read that takes longer has slept; one that finds its message there has not. */
    private static final long WAKE_UP_NANOS = 10_000;

    /** After such a wait nothing is in a hurry. */
    private static final long LULL_NANOS = 200_000;

    /** More than the messages of a few small transactions, which must not wait for others. */
    private static final int SHORT_WAITS = 20;

    /** What gathers in it fits into a socket's buffer. */
    private static final long GATHER_NANOS = 500_000;

    /** Takes batches; one that throws an exception ends the stream. */
    interface Handover {
        void take(OutboxBatch batch);
    }

    private final Connection connection;
    private final Receiver receiver;
    private final int table;
    private EventRows rows;
    private final List<LoggedEvent> events = new ArrayList<>();
    private long bytes;
    private int shortWaits;
    private Instant committedAt = Instant.EPOCH;
    private volatile boolean handingOver;
    private volatile long handingOverSince;

    private LogStream(Connection connection, Receiver receiver, long table) {
        this.connection = connection;
        this.receiver = receiver;
        this.table = (int) table;
    }

    /** The publication may have other tables than that of the events, which has this object id. */
    static LogStream open(LogSettings settings, long table) throws SQLException {
        Properties properties = properties(settings);
        PGProperty.REPLICATION.set(properties, "database");
        PGProperty.ASSUME_MIN_SERVER_VERSION.set(properties, "15");
        PGProperty.PREFER_QUERY_MODE.set(properties, "simple");
        PGProperty.OPTIONS.set(properties, SENDER_TIMEOUT);
        Connection connection = connect(settings, properties);
        try {
            Receiver receiver = new Receiver(connection
                    .unwrap(PGConnection.class)
                    .getCopyAPI()
                    .copyDual("START_REPLICATION SLOT " + settings.slot() + " LOGICAL 0/0 (proto_version '1',"
                            + " publication_names '" + settings.publication() + "', binary 'true')"));
            // From here on nothing may come for as long as nothing is committed.
            connection.setNetworkTimeout(Runnable::run, 0);
            return new LogStream(connection, receiver, table);
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    static Properties properties(LogSettings settings) {
        Properties properties = new Properties();
        if (!settings.user().isEmpty()) {
            PGProperty.USER.set(properties, settings.user());
        }
        if (!settings.password().isEmpty()) {
            PGProperty.PASSWORD.set(properties, settings.password());
        }
        PGProperty.APPLICATION_NAME.set(properties, "outbox-ra");
        PGProperty.CONNECT_TIMEOUT.set(properties, "10");
        PGProperty.SOCKET_TIMEOUT.set(properties, ANSWER_TIMEOUT);
        PGProperty.TCP_KEEP_ALIVE.set(properties, true);
        return properties;
    }

    /** By the driver itself: its registration with {@code DriverManager} depends on class loaders. */
    static Connection connect(LogSettings settings, Properties properties) throws SQLException {
        Connection connection = new Driver().connect(settings.url(), properties);
        if (connection == null) {
            throw new SQLException("'" + LogSettings.URL_KEY + "' is not a PostgreSQL JDBC URL.");
        }
        return connection;
    }

    /** Hands over what comes, until the stream ends or breaks. */
    void follow(Handover handover) throws SQLException, MalformedMessageException, LogTroubleException {
        while (true) {
            ByteBuffer buffer = read();
            if (buffer == null) {
                return;
            }
            take(PgOutput.decode(buffer), handover);
        }
    }

    /**
     * Waits for the next message. To wake up a reader costs the server more than to send a message. So once they come one
     * after the other and this thread still has to wait for each, it lets some gather.
     */
    private ByteBuffer read() throws SQLException {
        long asked = System.nanoTime();
        ByteBuffer buffer = receiver.read();
        long waited = System.nanoTime() - asked;
        if (waited > LULL_NANOS) {
            shortWaits = 0;
        } else if (waited > WAKE_UP_NANOS && ++shortWaits > SHORT_WAITS) {
            LockSupport.parkNanos(GATHER_NANOS);
        }
        return buffer;
    }

    private void take(Message message, Handover handover)
            throws SQLException, MalformedMessageException, LogTroubleException {
        switch (message) {
            case Message.Insert insert -> insert(insert, handover);
            case Message.Begin begin -> {
                committedAt = begin.committedAt();
                events.clear();
                bytes = 0;
            }
            case Message.Commit commit -> {
                if (!events.isEmpty()) {
                    handOver(true, handover);
                }
                receiver.taken(commit.endLsn());
            }
            case Message.Relation relation -> rows = relation.id() == table ? new EventRows(relation) : rows;
            case Message.Other _ -> {}
        }
    }

    private void insert(Message.Insert insert, Handover handover) throws MalformedMessageException {
        if (insert.relation() != table) {
            return;
        }
        if (rows == null) {
            throw new MalformedMessageException("Received a row before the Relation message for its table.");
        }
        // One is kept back, so that the last batch of a transaction is never empty and can say that it is the last.
        if (events.size() >= BATCH_EVENTS || bytes >= BATCH_BYTES) {
            handOver(false, handover);
        }
        LoggedEvent event = rows.read(insert.values());
        events.add(event);
        bytes += event.payload() == null ? 0 : event.payload().length;
    }

    private void handOver(boolean last, Handover handover) {
        OutboxBatch batch = new OutboxBatch(committedAt, events, last);
        events.clear();
        bytes = 0;
        handingOverSince = System.nanoTime();
        handingOver = true;
        try {
            handover.take(batch);
        } finally {
            synchronized (receiver) {
                handingOver = false;
            }
        }
    }

    /** The server's process, as it stands in pg_replication_slots. */
    int sender() throws SQLException {
        return connection.unwrap(PGConnection.class).getBackendPID();
    }

    /** For how long the current batch is being taken; 0 if none is. */
    long handoverMillis() {
        return handingOver ? TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - handingOverSince) : 0;
    }

    /** Tells the server that somebody is there while the reader is busy; it does so itself while it reads. */
    void keepAlive() throws SQLException {
        synchronized (receiver) {
            if (handingOver) {
                receiver.tell();
            }
        }
    }

    /** Lets the reader end with an error, also where it waits for a server that is gone. */
    void abort() {
        abort(connection);
    }

    /** Without the driver's farewell, which would wait for a server that may not answer. */
    static void abort(Connection connection) {
        try {
            if (connection != null) {
                connection.abort(Runnable::run);
            }
        } catch (SQLException e) {
            // It is broken already.
        }
    }

    @Override
    public void close() {
        abort();
    }
}
