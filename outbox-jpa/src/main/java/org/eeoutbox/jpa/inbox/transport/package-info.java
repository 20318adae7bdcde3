/** Reads CloudEvents attributes and headers from the messages and metadata of Kafka, AMQP and JMS connectors. */
@NullMarked
package org.eeoutbox.jpa.inbox.transport;

import org.jspecify.annotations.NullMarked;
