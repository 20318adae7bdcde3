/** Runs jobs on managed threads, in order within a lane, and watches how long their calls take. */
@NullMarked
package org.eeoutbox.relay.delivery.schedule;

import org.jspecify.annotations.NullMarked;
