/** Workarounds for Open Liberty. */
@NullMarked
package org.eeoutbox.jpa.server.liberty;

import org.jspecify.annotations.NullMarked;
