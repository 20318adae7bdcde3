/** Takes one event through its consumers: each call gets a verdict, and each verdict an action. */
@NullMarked
package org.eeoutbox.relay.delivery.call;

import org.jspecify.annotations.NullMarked;
