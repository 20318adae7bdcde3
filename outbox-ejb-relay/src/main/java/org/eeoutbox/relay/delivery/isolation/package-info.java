/** Decides whether a consumer's call may begin, by how its calls have been going and by the room in the pool. */
@NullMarked
package org.eeoutbox.relay.delivery.isolation;

import org.jspecify.annotations.NullMarked;
