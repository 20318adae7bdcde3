package org.eeoutbox.lab;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** A message broker in a process of its own. Its port and data survive {@link #stop()} and {@link #kill()}. */
@NullMarked
public interface BrokerProcess extends AutoCloseable {

    /** The loopback port for clients, without TLS. */
    int port();

    /** The process id of the running broker. */
    long pid();

    /** Starts the broker again, and waits until it is ready. */
    void start();

    /** Sends SIGTERM, and kills the broker if it has not exited within a minute. */
    default void stop() {
        ProcessHandle.of(pid()).ifPresent(process -> {
            process.destroy();
            process.onExit().completeOnTimeout(process, 1, TimeUnit.MINUTES).join();
        });
        kill();
    }

    /** Kills the broker with SIGKILL. */
    void kill();

    /** Ends the broker and deletes its data, unless a directory was given. */
    @Override
    void close();
}
