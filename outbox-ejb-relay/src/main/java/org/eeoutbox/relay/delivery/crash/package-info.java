/** Finds the event whose call keeps killing the JVM. */
@NullMarked
package org.eeoutbox.relay.delivery.crash;

import org.jspecify.annotations.NullMarked;
