/** Checks at the start that servers and JPA providers still have the private names on which the outbox's guards rely. */
@NullMarked
package org.eeoutbox.jpa.guard;

import org.jspecify.annotations.NullMarked;
