package org.eeoutbox.demo;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.NullMarked;

/** Runs two tasks at the same time. */
@NullMarked
final class Parallel {

    private Parallel() {}

    /** Returns or throws only when both tasks have ended, so that the caller can stop whatever they have started. */
    static void run(Runnable first, Runnable second) {
        try {
            CompletableFuture.allOf(start(first), start(second)).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }

    private static CompletableFuture<Void> start(Runnable task) {
        return CompletableFuture.runAsync(task, work -> new Thread(work, "start-server").start());
    }
}
