/** namastack-outbox with its JDBC starter, as a peer of {@code bin/bench consumers}. */
@NullMarked
package org.eeoutbox.bench.namastack;

import org.jspecify.annotations.NullMarked;
