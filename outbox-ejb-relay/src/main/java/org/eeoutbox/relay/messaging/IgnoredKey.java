package org.eeoutbox.relay.messaging;

import org.eeoutbox.internal.config.OwnKeys;

/**
 * A key under {@code mp.messaging} that has no effect.
 *
 * @param key as it is written
 * @param advice the cause and the fix; never with the key's value, which may be a secret
 * @param refusal whether it fails the deployment
 */
public record IgnoredKey(String key, Kind kind, String advice, Refusal refusal) {

    /** When a key fails the deployment. */
    public enum Refusal {
        /** It may be meant for another connector, a plug-in or a later release. */
        NEVER,
        /** In a shared source, it may be right for another application. */
        IN_OWN_FILE,
        /** It is wrong for every application. */
        ALWAYS
    }

    /** Creates one that is only reported. */
    public IgnoredKey(String key, Kind kind, String advice) {
        this(key, kind, advice, Refusal.NEVER);
    }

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

    /** Whether it fails the deployment, even without {@code outbox.messaging.strict}. */
    public boolean isRefused(OwnKeys own) {
        return refusal == Refusal.ALWAYS || (refusal == Refusal.IN_OWN_FILE && own.contains(key));
    }

    /** A whole sentence. */
    public String message() {
        return "'" + key + "' has no effect: " + advice;
    }
}
