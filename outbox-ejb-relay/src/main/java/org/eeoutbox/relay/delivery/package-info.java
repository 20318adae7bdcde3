/** Feeds the dispatcher, on managed threads: from the relay, or from a connector. Not for use by applications. */
@NullMarked
package org.eeoutbox.relay.delivery;

import org.jspecify.annotations.NullMarked;
