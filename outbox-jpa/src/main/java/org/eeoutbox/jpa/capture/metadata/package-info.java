/** Reads an event's aggregate id, headers and due time from its members and from header providers. */
@NullMarked
package org.eeoutbox.jpa.capture.metadata;

import org.jspecify.annotations.NullMarked;
