package org.eeoutbox.relay.messaging;

/**
 * A key under {@code mp.messaging} that has no effect.
 *
 * @param key as it is written
 * @param advice the cause and the fix; never with the key's value, which may be a secret
 */
public record IgnoredKey(String key, Kind kind, String advice) {

    /** What is lost with it. */
    public enum Kind {
        /** An ordinary setting. */
        SETTING,
        /** A setting for encryption or authentication. */
        SECURITY,
        /** A connector that a local channel with a similar name may have been meant to get. */
        CONNECTOR,
        /** A whole channel, which the application does not use. */
        CHANNEL
    }

    /** Whether it is logged as an error, and named by the health check. */
    public boolean isSevere() {
        return kind == Kind.SECURITY || kind == Kind.CONNECTOR;
    }

    /** A whole sentence. */
    public String message() {
        return "'" + key + "' has no effect: " + advice;
    }
}
