package org.eeoutbox.internal.relay;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * A call that has outlasted its channel's {@code slow-after} and is still running.
 *
 * @param channel as {@code @Incoming} names it
 * @param consumer the name in {@code @Idempotent}, or else the simple name of the bean's class
 * @param method the names of the bean's class and the method
 * @param eventId the event's id, which may be any producer's text
 * @param elapsed how long it has been running
 */
@NullMarked
public record SlowCall(String channel, String consumer, String method, String eventId, Duration elapsed) {}
