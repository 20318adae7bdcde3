/** Compares EE Outbox with its peers and with hand-written code. */
package org.eeoutbox.bench.suite.compare;
