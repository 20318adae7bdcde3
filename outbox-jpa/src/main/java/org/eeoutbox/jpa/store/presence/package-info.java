/** Stores the nodes' reports, and decides from them which nodes and consumers run. */
@NullMarked
package org.eeoutbox.jpa.store.presence;

import org.jspecify.annotations.NullMarked;
