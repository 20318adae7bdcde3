package org.eeoutbox.faults;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The state of shipping's downstream service, which can stop answering. One thread changes it, and any may call it. */
@NullMarked
final class ServiceOutage {

    /** How an outage begins. */
    enum Kind {
        /** Calls fail slowly, as with an HTTP timeout. */
        FAILS,
        /** The first calls already get no answer. */
        HANGS,
        /** Calls fail at once, for longer than their attempts last, so shipping's circuit breaker has to open. */
        REFUSES;

        static Optional<Kind> named(String word) {
            return Stream.of(values())
                    .filter(kind -> kind.name().toLowerCase(Locale.ROOT).equals(word))
                    .findFirst();
        }
    }

    private final Duration failureTime;
    private final AtomicInteger calls = new AtomicInteger();
    private volatile @Nullable CountDownLatch hang;
    private volatile long endsAt = System.nanoTime();
    private volatile boolean refusing;
    private final Set<String> refused = ConcurrentHashMap.newKeySet();

    /** A call that does not hang takes {@code failureTime} to fail. */
    ServiceOutage(Duration failureTime) {
        this.failureTime = failureTime;
    }

    /** Calls fail slowly for so long, and those that hang fail now. */
    void failFor(Duration time) {
        endsAt = System.nanoTime() + time.toNanos();
        CountDownLatch held = hang;
        hang = null;
        if (held != null) {
            held.countDown();
        }
    }

    /** Calls get no answer until the next {@link #failFor}. */
    void hang() {
        hang = new CountDownLatch(1);
    }

    void setRefusing(boolean refusing) {
        this.refusing = refusing;
    }

    /** Returns whether the call for an event fails at once. */
    boolean refuses(String key) {
        if (!refusing) {
            return false;
        }
        refused.add(key);
        return true;
    }

    /** The keys of the events for which it has refused a call. */
    Set<String> refused() {
        return Set.copyOf(refused);
    }

    /** Takes as long as the service does, and returns whether the call has failed. */
    boolean fails() throws InterruptedException {
        CountDownLatch held = hang;
        if (held == null && endsAt - System.nanoTime() <= 0) {
            return false;
        }
        calls.incrementAndGet();
        if (held == null) {
            Thread.sleep(failureTime.toMillis());
        } else {
            held.await();
        }
        return true;
    }

    /** How many calls have met the outage. */
    int calls() {
        return calls.get();
    }
}
