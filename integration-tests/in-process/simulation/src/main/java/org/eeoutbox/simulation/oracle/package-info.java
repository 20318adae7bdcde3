/** Records a history, and judges it by the five promises of consuming. Uses no code of the product. */
@NullMarked
package org.eeoutbox.simulation.oracle;

import org.jspecify.annotations.NullMarked;
