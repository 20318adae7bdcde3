/** A shortcut for several events in one transaction. It either finishes them or leaves them untouched. */
@NullMarked
package org.eeoutbox.relay.delivery.batch;

import org.jspecify.annotations.NullMarked;
