package org.eeoutbox.bench.suite.interference;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;

/** An application's transactions: eight connections, each of which updates one row after the other. */
public final class Business {

    /** How many connections it uses at the same time. */
    public static final int CONNECTIONS = 8;

    private static final int ACCOUNTS = 10_000;

    private final DataSource source;

    /**
     * How fast they were.
     *
     * @param perSecond transactions of all connections
     * @param slowMillis what all but one in a hundred took at most
     */
    public record Pace(double perSecond, double slowMillis) {}

    /** The time in which transactions run. */
    public interface Window {

        /**
         * Returns when the time is over.
         *
         * @throws InterruptedException if interrupted
         */
        void awaitEnd() throws InterruptedException;
    }

    /**
     * Makes its table.
     *
     * @param source a database of PostgreSQL
     * @throws SQLException if that fails
     */
    public Business(DataSource source) throws SQLException {
        this.source = source;
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(
                    "CREATE TABLE account (id integer PRIMARY KEY, balance bigint NOT NULL) WITH (fillfactor = 50)");
            statement.execute("INSERT INTO account SELECT i, 0 FROM generate_series(0, " + (ACCOUNTS - 1) + ") i");
        }
    }

    /**
     * Runs transactions.
     *
     * @param time for how long
     * @return their speed
     * @throws InterruptedException if interrupted
     */
    public Pace run(Duration time) throws InterruptedException {
        return runDuring(() -> Thread.sleep(time.toMillis()));
    }

    /**
     * Runs transactions until a wait ends.
     *
     * @param window the wait
     * @return their speed
     * @throws InterruptedException if interrupted
     */
    public Pace runDuring(Window window) throws InterruptedException {
        long begin = System.nanoTime();
        AtomicBoolean ended = new AtomicBoolean();
        List<List<Long>> times = new ArrayList<>();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) {
            List<Long> ofThread = new ArrayList<>();
            times.add(ofThread);
            Thread thread = new Thread(() -> transfer(ended, ofThread));
            threads.add(thread);
            thread.start();
        }
        try {
            window.awaitEnd();
        } finally {
            ended.set(true);
        }
        for (Thread thread : threads) {
            thread.join();
        }
        double seconds = (System.nanoTime() - begin) / 1e9;
        List<Long> nanos = times.stream().flatMap(List::stream).sorted().toList();
        return new Pace(nanos.size() / seconds, nanos.get(nanos.size() * 99 / 100) / 1e6);
    }

    private void transfer(AtomicBoolean ended, List<Long> nanos) {
        try (Connection connection = source.getConnection();
                PreparedStatement update =
                        connection.prepareStatement("UPDATE account SET balance = balance + 1 WHERE id = ?")) {
            for (long begin = System.nanoTime(); !ended.get(); begin = System.nanoTime()) {
                update.setInt(1, ThreadLocalRandom.current().nextInt(ACCOUNTS));
                update.executeUpdate();
                nanos.add(System.nanoTime() - begin);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
