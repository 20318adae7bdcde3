/** A shop whose orders reach a message-driven bean through the server's own broker. */
@NullMarked
package org.eeoutbox.console.mdb;

import org.jspecify.annotations.NullMarked;
