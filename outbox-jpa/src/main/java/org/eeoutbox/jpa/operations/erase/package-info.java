/** Erases an event, an aggregate or a tenant. */
@NullMarked
package org.eeoutbox.jpa.operations.erase;

import org.jspecify.annotations.NullMarked;
