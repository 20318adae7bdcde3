package org.eeoutbox.internal.consumer;

import java.util.Map;
import java.util.Optional;
import org.eeoutbox.EventMetadata;
import org.jspecify.annotations.NullMarked;

/** Adds something to an event's metadata, and shows the rest as it is. */
@NullMarked
public interface ForwardingMetadata extends BrokerRecord {

    /**
     * Returns the metadata without the addition.
     *
     * @return what the other methods ask
     */
    EventMetadata event();

    @Override
    default Optional<String> attribute(String name) {
        return event().attribute(name);
    }

    @Override
    default Optional<String> header(String name) {
        return event().header(name);
    }

    @Override
    default Map<String, String> attributes() {
        return event().attributes();
    }

    @Override
    default Map<String, String> headers() {
        return event().headers();
    }

    @Override
    default Map<String, String> details() {
        return BrokerRecord.detailsOf(event());
    }
}
