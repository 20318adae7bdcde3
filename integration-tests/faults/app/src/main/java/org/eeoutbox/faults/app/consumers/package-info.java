/** Consumers that misbehave when told to. {@code bin/faults} removes this package from the WAR unless a run needs it. */
@NullMarked
package org.eeoutbox.faults.app.consumers;

import org.jspecify.annotations.NullMarked;
