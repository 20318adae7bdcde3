/** Stores the nodes' reports, and decides from them which nodes and consumers run. */
@NullMarked
package org.eeoutbox.jpa.store.report;

import org.jspecify.annotations.NullMarked;
