/** Remembers how each consumer's calls have been going, and from that diverts its events or opens its circuit breaker. */
@NullMarked
package org.eeoutbox.relay.delivery.isolation;

import org.jspecify.annotations.NullMarked;
