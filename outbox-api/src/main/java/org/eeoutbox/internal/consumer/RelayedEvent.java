package org.eeoutbox.internal.consumer;

import java.util.Map;
import java.util.Optional;
import org.eeoutbox.EventMetadata;
import org.jspecify.annotations.NullMarked;

/**
 * Marks an event of a local channel, or its parked copy. The inbox does not wait for such an event's predecessor, since
 * the relay has preserved the order and the predecessor may have gone to another deployment.
 *
 * @param event its attributes and headers
 */
@NullMarked
public record RelayedEvent(EventMetadata event) implements BrokerRecord {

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
