/** Measures the time and memory of a deployment. */
package org.eeoutbox.bench.suite.deployment;
