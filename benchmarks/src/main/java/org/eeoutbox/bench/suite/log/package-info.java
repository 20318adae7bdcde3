/** Measures how fast the WAL is read. */
package org.eeoutbox.bench.suite.log;
