/**
 * Typed consumers: finds the {@code @Incoming} methods that the outbox calls itself, decides where their events come
 * from, and dispatches an event to them. Knows no transport and starts no thread. Not for use by applications.
 */
@NullMarked
package org.eeoutbox.relay.consumer;

import org.jspecify.annotations.NullMarked;
