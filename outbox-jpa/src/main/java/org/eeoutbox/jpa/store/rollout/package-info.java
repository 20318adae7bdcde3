/** Finds the events that a release leaves behind: those that a new consumer has missed, and those of a renamed channel. */
@NullMarked
package org.eeoutbox.jpa.store.rollout;

import org.jspecify.annotations.NullMarked;
