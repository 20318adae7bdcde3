/** The module that hosts the outbox. Not API. */
@NullMarked
package org.eeoutbox.internal.host;

import org.jspecify.annotations.NullMarked;
