package org.eeoutbox.bench.contenders;

import java.sql.SQLException;
import java.util.Set;

/** One way from the database to Kafka. Used by one thread. */
public interface Contender extends AutoCloseable {

    /** The name in the tables and on the command line. */
    String name();

    /** How it is set up, for the reader of the tables. */
    String settings();

    /** Where its events come from. */
    Database database();

    /** Where they arrive. */
    String topic();

    /** The process that sends them. */
    long pid();

    /** All processes that send them. */
    default Set<Long> pids() {
        return Set.of(pid());
    }

    /** Whether an event out of order fails the run. */
    default boolean mustKeepOrder() {
        return false;
    }

    /** Returns when it can be measured. */
    default void awaitReady() {}

    /** How much of the work it gets, when its rate is too low for all of it. */
    default Work share(Work work) {
        return work;
    }

    /** Leaves a backlog that does not move before {@link #go}. */
    void lay(Work work) throws SQLException;

    /** Lets the backlog go; returns at once. */
    void go() throws SQLException;

    /** What a contender does for its events some time after publishing them. */
    interface DeferredWork extends AutoCloseable {
        void run() throws SQLException;

        @Override
        default void close() throws SQLException {}
    }

    /** Prepares the deferred work for as many events as {@link #lay} has left. It counts as part of their drain. */
    default DeferredWork deferredWork() throws SQLException {
        return () -> {};
    }

    /** Called when everything has arrived. */
    void halt() throws SQLException;

    /** Called after {@link #halt}, so that no vacuum falls into the next contender's measurement. */
    default void cleanUp() throws SQLException {
        database().settle();
    }

    /** How many backlogs warm it up where others get so many. */
    default int warmUps(int usual) {
        return usual;
    }

    @Override
    void close();
}
