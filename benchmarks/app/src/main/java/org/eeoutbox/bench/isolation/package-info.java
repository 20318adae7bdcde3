/** The application of {@code bin/bench isolation}. It uses only what every release since release 6 offers. */
@NullMarked
package org.eeoutbox.bench.isolation;

import org.jspecify.annotations.NullMarked;
