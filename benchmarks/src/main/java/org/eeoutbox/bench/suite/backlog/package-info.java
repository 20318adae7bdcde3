/** Compares the relay with another version's. */
package org.eeoutbox.bench.suite.backlog;
