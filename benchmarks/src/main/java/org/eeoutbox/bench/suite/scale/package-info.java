/** Measures the relay and its statements on large tables. */
package org.eeoutbox.bench.suite.scale;
