/** Measures round trips and CPU time at a low rate. */
package org.eeoutbox.bench.suite.ordinary;
