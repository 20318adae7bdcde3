/** Stores an event for a consumer that has failed, and keeps its aggregate's later events behind it. */
@NullMarked
package org.eeoutbox.relay.delivery.park;

import org.jspecify.annotations.NullMarked;
