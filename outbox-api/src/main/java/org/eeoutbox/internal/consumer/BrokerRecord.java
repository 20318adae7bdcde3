package org.eeoutbox.internal.consumer;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Implemented by metadata whose message has more than attributes and text headers. */
@NullMarked
public interface BrokerRecord {

    /**
     * Reads the record's key.
     *
     * @return its text, or a binary one in Base64; empty if it has none
     */
    Optional<String> key();

    /**
     * Lists what else has to be kept with the record.
     *
     * @return its key and its place in the broker, and headers that are repeated or binary
     */
    Map<String, String> details();
}
