/** Micro-benchmarks of the relay's engine, without a database and a broker. */
package org.eeoutbox.bench.engine;
