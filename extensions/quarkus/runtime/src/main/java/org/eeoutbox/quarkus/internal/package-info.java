/** Quarkus as the outbox's host. It supplies facts, resources, threads and the start, and decides nothing. Not for use by applications. */
@NullMarked
package org.eeoutbox.quarkus.internal;

import org.jspecify.annotations.NullMarked;
