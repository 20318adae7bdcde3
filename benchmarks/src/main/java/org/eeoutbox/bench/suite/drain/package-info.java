/** Measures how fast a backlog is published. */
package org.eeoutbox.bench.suite.drain;
