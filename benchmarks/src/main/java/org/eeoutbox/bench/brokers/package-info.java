/** Compares the JMS and RabbitMQ connectors with hand-written loops. */
@NullMarked
package org.eeoutbox.bench.brokers;

import org.jspecify.annotations.NullMarked;
