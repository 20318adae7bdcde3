/** What outboxctl and the console share: their filters, and how they look an event or an aggregate up. */
@NullMarked
package org.eeoutbox.internal.operations;

import org.jspecify.annotations.NullMarked;
