/** The outboxes that are compared, with their databases, topics and network. */
package org.eeoutbox.bench.contenders;
