/** Measures the throughput and latency of consumers. */
package org.eeoutbox.bench.suite.consumers;
