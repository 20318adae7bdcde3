/** The relay's store, which polls, claims and settles events. */
@NullMarked
package org.eeoutbox.jpa.store.relay;

import org.jspecify.annotations.NullMarked;
