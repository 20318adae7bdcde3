/** Measures a drain's effect on the application. */
package org.eeoutbox.bench.suite.interference;
