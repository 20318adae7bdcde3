/** What all measurements share: rounds, warm-ups, tables and readings of CPU time and memory. */
package org.eeoutbox.bench.harness;
