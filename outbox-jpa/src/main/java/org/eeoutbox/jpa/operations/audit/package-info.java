/** Writes and reads the audit log. */
@NullMarked
package org.eeoutbox.jpa.operations.audit;

import org.jspecify.annotations.NullMarked;
