/** Knows which consumers the other nodes run, so that a rolling release or its rollback makes no consumer miss an event. */
@NullMarked
package org.eeoutbox.relay.delivery.presence;

import org.jspecify.annotations.NullMarked;
