/** Runs the calls of a batch in one transaction, and detects a call whose result may differ from that of a single delivery. */
@NullMarked
package org.eeoutbox.jpa.inbox.batch;

import org.jspecify.annotations.NullMarked;
