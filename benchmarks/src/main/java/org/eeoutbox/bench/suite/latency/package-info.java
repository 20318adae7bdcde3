/** Measures the time from a commit to a Kafka consumer, as a whole and by stage. */
package org.eeoutbox.bench.suite.latency;
