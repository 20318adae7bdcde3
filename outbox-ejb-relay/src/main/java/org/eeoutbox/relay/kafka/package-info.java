/** The binding for Apache Kafka. */
@NullMarked
package org.eeoutbox.relay.kafka;

import org.jspecify.annotations.NullMarked;
