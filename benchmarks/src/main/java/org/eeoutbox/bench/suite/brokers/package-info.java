/** Compares the JMS and RabbitMQ connectors with hand-written loops. */
@NullMarked
package org.eeoutbox.bench.suite.brokers;

import org.jspecify.annotations.NullMarked;
