package org.eeoutbox.relay.delivery.call;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.delivery.rules.Verdict.Failure;
import org.eeoutbox.relay.delivery.rules.Verdict.Kind;

/**
 * The permanent failures and requested waits of one consumer's calls whose events were parked before they had ended. The copy's first
 * delivery reports such a failure instead of making a call. If another node delivers the copy, the consumer is asked again. Thread-safe.
 */
final class LateFailures {

    /** Nothing else removes those whose copies another node has delivered. */
    private static final int MAX_SIZE = 100;

    private record Key(String id, Optional<String> source, Optional<String> tenant) {
        Key(Envelope event) {
            this(
                    Call.idOf(event),
                    event.metadata().attribute("source"),
                    event.metadata().tenant());
        }
    }

    private final Map<Key, Failure> failures = new LinkedHashMap<>();

    /** Ignores an ordinary failure, after which the copy is called anyway. */
    synchronized void add(Envelope event, Failure failure) {
        if (failure.kind() == Kind.PERMANENT || failure.kind() == Kind.WAIT) {
            failures.put(new Key(event), failure);
        }
        if (failures.size() > MAX_SIZE) {
            failures.remove(failures.keySet().iterator().next());
        }
    }

    synchronized Optional<Failure> take(Envelope event) {
        return failures.isEmpty() ? Optional.empty() : Optional.ofNullable(failures.remove(new Key(event)));
    }
}
