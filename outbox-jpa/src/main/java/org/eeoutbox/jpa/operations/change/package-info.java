/** The operations that change events, aggregates and channels. */
@NullMarked
package org.eeoutbox.jpa.operations.change;

import org.jspecify.annotations.NullMarked;
