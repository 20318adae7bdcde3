package org.eeoutbox.internal.kafka;

import org.eeoutbox.OutboxException;

/** A Kafka serializer or deserializer has failed through no fault of the event, which therefore loses no attempt. */
public final class RegistryUnavailableException extends OutboxException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates one.
     *
     * @param channel the channel that uses the registry
     * @param reason what has failed, without any part of a payload
     */
    public RegistryUnavailableException(String channel, String reason) {
        super(
                "The schema registry of channel '" + channel + "' is unavailable (" + reason
                        + "). Check the registry, and the channel's settings for it.",
                null);
    }
}
