package org.eeoutbox.relay.engine;

/** Lets tests outside the engine put a throttle into a drain. */
public final class ThrottledClaims {

    private ThrottledClaims() {}

    /** Reports a claim that has left a backlog. */
    public static void claim(AdaptiveThrottle throttle, int events, long now) {
        throttle.spend(events, now);
    }
}
