/** Builds and runs one node: its relays, its consumers and their monitoring. Needs no server. Not API. */
@NullMarked
package org.eeoutbox.relay.node;

import org.jspecify.annotations.NullMarked;
