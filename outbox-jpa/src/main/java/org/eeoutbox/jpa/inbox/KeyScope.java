package org.eeoutbox.jpa.inbox;

import org.jspecify.annotations.NullMarked;

/**
 * Says among which deliveries a consumer looks for duplicates. {@link KeyScopes} decides that.
 *
 * @param channel the first of the channels that share their keys; empty for {@link #SHARED}
 * @param separate whether other channels have the same consumer name, and keys of their own
 */
@NullMarked
record KeyScope(String channel, boolean separate) {

    /** All deliveries under the consumer's name, which is the rule. */
    static final KeyScope SHARED = new KeyScope("", false);
}
