/** Inspects an event's objects before they are serialised. Internal. */
@NullMarked
package org.eeoutbox.jpa.payload;

import org.jspecify.annotations.NullMarked;
