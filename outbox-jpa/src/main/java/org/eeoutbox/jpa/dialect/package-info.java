/** The operations that differ between databases, grouped by their user. */
@NullMarked
package org.eeoutbox.jpa.dialect;

import org.jspecify.annotations.NullMarked;
