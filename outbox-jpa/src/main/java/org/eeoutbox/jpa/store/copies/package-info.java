/** Reads and writes the rows of a consumer's parking channel: parked copies of events, and requests to reprocess. */
@NullMarked
package org.eeoutbox.jpa.store.copies;

import org.jspecify.annotations.NullMarked;
