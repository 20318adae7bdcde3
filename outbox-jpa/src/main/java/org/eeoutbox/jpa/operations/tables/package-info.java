/** Reads events and their parked copies in an operator's transaction. All other packages of the operations build on it. */
@NullMarked
package org.eeoutbox.jpa.operations.tables;

import org.jspecify.annotations.NullMarked;
