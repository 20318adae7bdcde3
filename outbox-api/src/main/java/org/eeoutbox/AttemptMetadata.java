package org.eeoutbox;

import java.util.Map;
import java.util.Optional;
import org.eeoutbox.internal.consumer.BrokerRecord;
import org.jspecify.annotations.NullMarked;

/** An event's metadata as one call sees it. */
@NullMarked
record AttemptMetadata(EventMetadata event, int attempt, boolean isLastAttempt) implements BrokerRecord {

    AttemptMetadata {
        if (attempt < 1) {
            throw new IllegalArgumentException("Attempts are counted from 1, but this one is " + attempt + ".");
        }
    }

    @Override
    public Optional<String> attribute(String name) {
        return event.attribute(name);
    }

    @Override
    public Optional<String> header(String name) {
        return event.header(name);
    }

    @Override
    public Map<String, String> attributes() {
        return event.attributes();
    }

    @Override
    public Map<String, String> headers() {
        return event.headers();
    }

    @Override
    public Map<String, String> details() {
        return BrokerRecord.detailsOf(event);
    }
}
