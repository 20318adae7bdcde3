/** What capture and the store tell the relay, and what the relay tells the console. Not API. */
@NullMarked
package org.eeoutbox.internal.relay;

import org.jspecify.annotations.NullMarked;
