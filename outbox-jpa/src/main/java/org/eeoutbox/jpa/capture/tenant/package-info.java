/** Checks that a transaction writes its events as the right tenant, and into a database that a relay reads. */
@NullMarked
package org.eeoutbox.jpa.capture.tenant;

import org.jspecify.annotations.NullMarked;
