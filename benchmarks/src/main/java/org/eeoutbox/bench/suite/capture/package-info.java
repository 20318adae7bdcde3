/** Measures what an event adds to a transaction. */
package org.eeoutbox.bench.suite.capture;
