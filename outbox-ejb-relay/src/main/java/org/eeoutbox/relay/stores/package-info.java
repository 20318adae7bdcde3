/** Runs the relay of the default store, and of each store that the application lists. Plain Java. Not API. */
@NullMarked
package org.eeoutbox.relay.stores;

import org.jspecify.annotations.NullMarked;
