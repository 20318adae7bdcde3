/** What the outbox's own connectors and the relay know of each other. Not API. */
@NullMarked
package org.eeoutbox.internal.connector;

import org.jspecify.annotations.NullMarked;
