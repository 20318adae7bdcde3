/** Serves the stores that the application lists besides the default one. Plain Java. Not API. */
@NullMarked
package org.eeoutbox.relay.stores;

import org.jspecify.annotations.NullMarked;
