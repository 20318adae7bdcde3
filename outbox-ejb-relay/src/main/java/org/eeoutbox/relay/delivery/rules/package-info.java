/** How a call has ended, and the table that says what follows. It touches no thread, database or broker. */
@NullMarked
package org.eeoutbox.relay.delivery.rules;

import org.jspecify.annotations.NullMarked;
