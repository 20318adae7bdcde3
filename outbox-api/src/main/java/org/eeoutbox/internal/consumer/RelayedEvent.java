package org.eeoutbox.internal.consumer;

import org.eeoutbox.EventMetadata;
import org.jspecify.annotations.NullMarked;

/**
 * Marks an event of a local channel, or its parked copy. The inbox does not wait for such an event's predecessor, since
 * the relay has preserved the order and the predecessor may have gone to another deployment.
 *
 * @param event its attributes and headers
 */
@NullMarked
public record RelayedEvent(EventMetadata event) implements ForwardingMetadata {}
