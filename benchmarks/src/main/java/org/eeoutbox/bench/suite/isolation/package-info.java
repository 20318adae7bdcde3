/** Measures a failing consumer's effect on the others. */
package org.eeoutbox.bench.suite.isolation;
