/** Reads and writes what belongs to a consumer's own channel: parked copies of events, and requests to reprocess. */
@NullMarked
package org.eeoutbox.jpa.store.copies;

import org.jspecify.annotations.NullMarked;
