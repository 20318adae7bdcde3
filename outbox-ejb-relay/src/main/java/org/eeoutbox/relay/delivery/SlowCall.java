package org.eeoutbox.relay.delivery;

import java.time.Duration;

/**
 * A call that has outlasted its channel's {@code slow-after} and is still running.
 *
 * @param elapsed how long it has been running
 */
public record SlowCall(String channel, String consumer, String method, String eventId, Duration elapsed) {}
