/** Counts the unpublished events of channels, for health, metrics and warnings. */
@NullMarked
package org.eeoutbox.jpa.store.backlog;

import org.jspecify.annotations.NullMarked;
