/** The brokers of {@code bin/demo} and {@code bin/faults}, behind one interface. */
@NullMarked
package org.eeoutbox.lab.brokers;

import org.jspecify.annotations.NullMarked;
