package org.eeoutbox.jpa.inbox;

import org.jspecify.annotations.NullMarked;

/**
 * The group of channels within which a consumer detects duplicates, as assigned by {@link KeyScopes}.
 *
 * @param channel the first of the channels that share their keys; empty for {@link #SHARED}
 * @param separate whether other channels have the same consumer name, and keys of their own
 */
@NullMarked
record KeyScope(String channel, boolean separate) {

    /** The default scope, which covers all deliveries under the consumer's name, on any channel. */
    static final KeyScope SHARED = new KeyScope("", false);
}
