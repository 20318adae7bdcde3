package org.eeoutbox.brokers;

import java.util.concurrent.TimeUnit;

/** Signals to a broker's process. */
final class Signals {

    private Signals() {}

    /** Sends SIGTERM, and waits up to a minute for the process to exit. */
    static void terminate(long pid) {
        ProcessHandle.of(pid).ifPresent(process -> {
            process.destroy();
            process.onExit().completeOnTimeout(process, 1, TimeUnit.MINUTES).join();
        });
    }
}
