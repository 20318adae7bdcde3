package org.eeoutbox.relay.consumer;

/**
 * What a consumer is told about one call.
 *
 * @param number counts from 1
 * @param last whether an ordinary failure of the call would quarantine, skip or nack the event
 */
public record Attempt(int number, boolean last) {}
