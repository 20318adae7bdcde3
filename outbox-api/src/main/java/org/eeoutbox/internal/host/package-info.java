/** The module that hosts the outbox, and its threads. Not API. */
@NullMarked
package org.eeoutbox.internal.host;

import org.jspecify.annotations.NullMarked;
