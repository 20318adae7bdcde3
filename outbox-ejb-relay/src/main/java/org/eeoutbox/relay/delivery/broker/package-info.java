/** Takes events from a connector, retries them in memory, and acks them in the order of their arrival. */
@NullMarked
package org.eeoutbox.relay.delivery.broker;

import org.jspecify.annotations.NullMarked;
