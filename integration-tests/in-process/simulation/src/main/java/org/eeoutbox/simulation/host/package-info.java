/** Runs many applications at once in one JVM, with CDI, JTA and JPA, on databases of their own. */
@NullMarked
package org.eeoutbox.simulation.host;

import org.jspecify.annotations.NullMarked;
