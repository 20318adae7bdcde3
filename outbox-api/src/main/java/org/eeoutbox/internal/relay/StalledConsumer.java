package org.eeoutbox.internal.relay;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Consumers on this node that make no progress with a broker's events, or that are stopped by calls that do not return. The
 * outbox's tables may show nothing of that.
 *
 * @param channel as {@code @Incoming} names it
 * @param reason sentences for an operator, without a payload or an exception's message
 * @param eventId the event that has held back others the longest, which may be any producer's text
 * @param elapsed how long it has lasted, if that is known
 */
@NullMarked
public record StalledConsumer(String channel, String reason, Optional<String> eventId, Optional<Duration> elapsed) {}
