package org.eeoutbox.relay.consumer;

import java.util.Optional;
import java.util.UUID;

/**
 * What a consumer is told about one call.
 *
 * @param number counts from 1
 * @param last whether an ordinary failure of the call would quarantine, skip or nack the event
 * @param request the id of the operator's request to reprocess the event, if the call carries one out
 */
public record Attempt(int number, boolean last, Optional<UUID> request) {}
