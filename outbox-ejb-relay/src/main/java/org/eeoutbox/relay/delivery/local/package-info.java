/** Takes events from the relay, which keeps their attempts and delays in their rows. */
@NullMarked
package org.eeoutbox.relay.delivery.local;

import org.jspecify.annotations.NullMarked;
