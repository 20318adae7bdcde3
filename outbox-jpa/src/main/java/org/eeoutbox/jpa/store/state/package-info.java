/** Moves events between the states scheduled, pending, waiting, quarantined and published, for relays and operators alike. */
@NullMarked
package org.eeoutbox.jpa.store.state;

import org.jspecify.annotations.NullMarked;
