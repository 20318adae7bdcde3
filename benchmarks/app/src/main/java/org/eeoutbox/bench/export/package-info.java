/** The application of {@code bin/bench consumers --tables export}. */
@NullMarked
package org.eeoutbox.bench.export;

import org.jspecify.annotations.NullMarked;
