package org.eeoutbox.relay.delivery.call;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Kind;

/**
 * The permanent failures and requested waits of one consumer's calls whose events were parked before they had ended. The copy's first
 * delivery reports such a failure instead of making a call. If another node delivers the copy, the consumer is asked again. Thread-safe.
 *
 * <p>If such a call succeeds instead, the inbox ignores the copy as a duplicate.
 */
final class LateFailures {

    /** A late failure is forgotten after this time. Another node may have delivered the copy, and a later replay must get its call. */
    private static final long EXPIRY_NANOS = Duration.ofMinutes(1).toNanos();

    private record Late(Failure failure, long at) {}

    private record Key(String id, Optional<String> source, Optional<String> tenant) {
        Key(Envelope event) {
            this(
                    Call.idOf(event),
                    event.metadata().attribute("source"),
                    event.metadata().tenant());
        }
    }

    private final Map<Key, Late> failures = new HashMap<>();
    private final LongSupplier clock;

    LateFailures(LongSupplier nanoClock) {
        this.clock = nanoClock;
    }

    /** Remembers a permanent failure or a requested wait. After any other failure, the copy is called anyway. */
    synchronized void add(Envelope event, Failure failure) {
        if (failure.kind() == Kind.PERMANENT || failure.kind() == Kind.WAIT) {
            removeExpired();
            failures.put(new Key(event), new Late(failure, clock.getAsLong()));
        }
    }

    synchronized Optional<Failure> take(Envelope event) {
        removeExpired();
        return Optional.ofNullable(failures.remove(new Key(event))).map(Late::failure);
    }

    private void removeExpired() {
        failures.values().removeIf(late -> clock.getAsLong() - late.at() >= EXPIRY_NANOS);
    }
}
