/** The application of {@code bin/bench consumers}. It has its own WAR, so the other benchmarks deploy no consumer. */
@NullMarked
package org.eeoutbox.bench.consumers;

import org.jspecify.annotations.NullMarked;
