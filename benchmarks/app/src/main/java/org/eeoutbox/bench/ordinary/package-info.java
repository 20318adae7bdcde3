/** The application of {@code bin/bench ordinary}. It uses only what every release since 281f6ca3 offers. */
@NullMarked
package org.eeoutbox.bench.ordinary;

import org.jspecify.annotations.NullMarked;
