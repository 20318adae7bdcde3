/** What the outbox's own connectors have in common. Not API. */
@NullMarked
package org.eeoutbox.internal.support;

import org.jspecify.annotations.NullMarked;
